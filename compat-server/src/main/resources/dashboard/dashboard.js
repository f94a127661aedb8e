// Polls this member's API and hands the answers to the views. It changes nothing.

import { byId, LANGUAGE, loadTexts, word } from './page.js';
import { drawCharts, parseMetrics } from './charts.js';
import { findProblems } from './verdict.js';
import { showCluster, showVerdict } from './views.js';

const EVERY_MS = 2000;
const LIMIT_MS = 10000;
const TOKEN_KEY = 'catamaran.token';

class LoginNeeded extends Error {}

function showLogin() {
  byId('login-problem').textContent = sessionStorage.getItem(TOKEN_KEY) ? word('notAccepted') : '';
  sessionStorage.removeItem(TOKEN_KEY);
  byId('age').replaceChildren();
  byId('cluster').hidden = true;
  byId('logout').hidden = true;
  byId('login').hidden = false;
  byId('user').focus();
}

async function enteredToken() {
  const token = byId('token').value.trim();
  if (/[^ -~]/.test(token)) throw new Error(word('notAToken'));
  if (token) return token;
  const username = byId('user').value.trim();
  const password = byId('password').value;
  if (!username || !password) throw new Error(word('incomplete'));
  const answer = await fetch('/nacos/v1/auth/users/login', {
    method: 'POST', body: new URLSearchParams({ username, password }), signal: AbortSignal.timeout(LIMIT_MS)
  }).catch(() => { throw new Error(word('unreached')); });
  if (answer.status === 501 || answer.status === 503) throw new Error(word('noLoginServer'));
  // some Nacos versions answer an unknown user with 500
  const { accessToken } = answer.ok ? await answer.json() : {};
  if (!accessToken) throw new Error(word('wrongLogin'));
  return accessToken;
}

async function logIn(event) {
  // the content policy forbids submitting a form, so the script makes the call
  event.preventDefault();
  const form = byId('login');
  const button = form.querySelector('button');
  button.disabled = true;
  try {
    sessionStorage.setItem(TOKEN_KEY, await enteredToken());
    form.reset();
    form.hidden = true;
    look();
  } catch (failure) {
    byId('login-problem').textContent = failure.message;
  }
  button.disabled = false;
}

function logOut() {
  sessionStorage.removeItem(TOKEN_KEY);
  location.reload();
}

async function ask(path) {
  const token = sessionStorage.getItem(TOKEN_KEY);
  const answer = await fetch('/catamaran/v1/' + path, {
    headers: token ? { Authorization: 'Bearer ' + token } : {}, signal: AbortSignal.timeout(LIMIT_MS), cache: 'no-store'
  });
  if (answer.status === 403) throw new LoginNeeded();
  return answer.json();
}

async function askMetrics() {
  const answer = await fetch('/actuator/prometheus', { signal: AbortSignal.timeout(LIMIT_MS), cache: 'no-store' });
  return parseMetrics(await answer.text());
}

async function look() {
  try {
    const [metrics, status, reasons, preflight, history] = await Promise.all(
      [askMetrics(), ...['status', 'explain', 'preflight', 'history'].map(ask)]);
    // comparing the stacks reads all their records
    const mirrored = ['MIRRORING', 'JRAFT'].includes(status.phase);
    const diff = mirrored && !status.digests.equal ? await ask('diff?limit=10') : { differences: [] };
    const cluster = { status, reasons, preflight, history, metrics, mirrored, diff };
    byId('cluster').hidden = false;
    byId('logout').hidden = !sessionStorage.getItem(TOKEN_KEY);
    showVerdict(findProblems(cluster));
    showCluster(cluster);
    drawCharts(cluster, Date.now());
    byId('age').textContent = `${status.member} · ${word('asked')} ${new Date().toLocaleTimeString(LANGUAGE)}`;
  } catch (failure) {
    if (failure instanceof LoginNeeded) {
      // polling starts again after the login
      showLogin();
      return;
    }
    showVerdict([{ rule: 'no-answer', evidence: failure.message }]);
  }
  setTimeout(look, EVERY_MS);
}

await loadTexts();
document.documentElement.lang = LANGUAGE;
document.querySelectorAll('[data-label]').forEach((title) => { title.textContent = word(title.dataset.label); });
byId('login').addEventListener('submit', logIn);
byId('logout').addEventListener('click', logOut);
look();
