// Draws each section of the page from the answers of one poll.

import { byId, element, LANGUAGE, localTime, rule, show, showRows, word } from './page.js';
import { asReason, leadsBack, phaseIndex, PHASES, wayBack } from './verdict.js';

const note = (key) => element('p', word(key), 'soft');

/** Servers give evidence in English, so the Chinese page folds it away below its own advice. */
function serverTexts(key, texts) {
  const lines = texts.filter(Boolean).map((text, i) => element('p', text, i > 0 ? 'soft' : ''));
  if (LANGUAGE === 'en' || lines.length === 0) return lines;
  const details = element('details');
  details.dataset.key = key;
  details.append(element('summary', word('original')), ...lines);
  return [details];
}

function reasonBox(reason) {
  const known = rule(reason.rule);
  const box = element('div', undefined, 'reason');
  box.dataset.rule = reason.rule;
  const title = [reason.step && `${reason.step}:`, known[LANGUAGE], reason.member && `(${reason.member})`];
  box.append(element('p', title.filter(Boolean).join(' '), 'rule'));
  if (LANGUAGE === 'zh' && known.adviceZh) box.append(element('p', known.adviceZh));
  box.append(...serverTexts(`${reason.rule} ${reason.member}`, [reason.evidence, reason.change]));
  if (reason.since) box.append(element('p', `${word('since')} ${localTime(reason.since)}`, 'soft'));
  if (reason.command) box.append(element('code', reason.command));
  return box;
}

export function showVerdict(problems) {
  const level = problems.length ? rule(problems[0].rule).level : 'good';
  const title = word({ good: 'ok', warn: 'attention', bad: 'wrong' }[level]);
  byId('verdict').className = `wide ${level}`;
  if (byId('verdict-title').textContent !== title) byId('verdict-title').textContent = title;
  document.title = `${title} · Catamaran`;
  show('problems', problems.map((problem) => reasonBox({ ...problem, step: null, command: null })));
}

function showPhases(status) {
  const at = phaseIndex(status);
  show('phases', PHASES.map((phase, i) => {
    const next = status.fence?.to === phase;
    const item = element('li', undefined, (next && 'next') || (i === at && 'here') || (i < at && 'passed') || '');
    item.append(element('p', phase, 'rule'), element('p', word(next ? 'FENCED' : phase)));
    return item;
  }));
}

function showSteps({ status, reasons, preflight }) {
  const final = status.phase === 'FINALIZED';
  const shown = reasons.filter((reason) => reason.rule !== 'finalized-is-final')
    .filter((reason) => !(status.held && reason.rule === 'order-needed'));
  const forward = shown.filter((reason) => !leadsBack(reason, status)).map(reasonBox);
  const back = shown.filter((reason) => leadsBack(reason, status)).map(reasonBox);
  show('forward', forward.length ? forward : [note(final ? 'nextFinal' : 'nothingNow')]);
  show('back', back.length ? back : [note(wayBack(status))]);
  byId('preflight-section').hidden = preflight.length === 0;
  show('preflight', preflight.map(asReason).map(reasonBox));
}

function software(member) {
  if (member.kind === 'CATAMARAN') return member.version ? `Catamaran (${word('appearsAs')} ${member.version})` : 'Catamaran';
  return member.kind === 'REAL' ? `Nacos ${member.version ?? ''}` : word('unknown');
}

function showMembers(status) {
  const leaders = Object.values(status.leaders).flatMap(Object.entries);
  leaders.push(['catamaran_transition', status.transitionLeader]);
  showRows('members', ['address', 'software', 'state', 'phase', 'leads'], status.members.map((member) => [
    member.self ? `${member.address} (${word('here')})` : member.address,
    software(member),
    [word(member.state), member.state === 'UP' ? 'good' : 'bad'],
    member.phase,
    leaders.filter(([, leader]) => leader === member.address).map(([group]) => group).join(', ')]));
}

function showStacks({ digests, stacks }) {
  showRows('stacks', ['stack', 'services', 'instances', 'digest'], Object.entries(stacks).map(
    ([name, stack]) => [name, stack.services, stack.instances, digests[name].slice(0, 8)]));
}

function showMirror(mirror) {
  showRows('mirror', [], !mirror.running ? [[[word(mirror.unknown ? 'unknown' : 'idle'), 'soft']]] : [
    [word('runs'), `${mirror.member}: ${mirror.from} → ${mirror.to}`],
    [word('lag'), `${mirror.lagRecords} (${mirror.lagMs} ms)`],
    [word('copied'), mirror.copied],
    [word('failed'), mirror.failed],
    [word('quarantined'), [mirror.quarantined, mirror.quarantined > 0 ? 'bad' : '']],
    [word('pass'), localTime(mirror.fullPassAt)]]);
}

function showClients(status) {
  const rows = Object.entries(status.clients?.byVersion ?? {}).sort((a, b) => b[1] - a[1]);
  if (rows.length) showRows('clients', ['client', 'count'], rows);
  else showRows('clients', [], [[[word('noClients'), 'soft']]]);
}

function showDifferences({ diff, mirrored }) {
  const rows = diff.differences.map((one) => [
    `${one.service} ${one.record}`, one.field,
    ...(one.kind === 'CHANGED' ? [one.left, one.right]
      : [word(one.kind === 'REMOVED' ? 'present' : 'missing'), word(one.kind === 'REMOVED' ? 'missing' : 'present')])]);
  if (rows.length) showRows('differences', ['record', 'field', diff.left, diff.right], rows);
  else showRows('differences', [], [[[word(mirrored ? 'noDifferences' : 'idle'), 'soft']]]);
}

function showHistory(moves) {
  const items = moves.slice().reverse().map((move) => {
    const item = element('li');
    const title = move.to ? `${move.from} → ${move.to}` : move.phase;
    item.append(
      element('p', move.held ? `${title} (${word('held')})` : title, 'rule'),
      element('p', `${localTime(move.at)} · ${word('epoch')} ${move.epoch}`, 'soft'),
      ...serverTexts(`move ${move.revision}`, [move.because.replace(/^held: held: /, 'held: ')]));
    return item;
  });
  show('timeline', items.length ? items : [element('li', word('noMoves'))]);
}

export function showCluster(cluster) {
  const { status } = cluster;
  showPhases(status);
  showSteps(cluster);
  showMembers(status);
  show('logins', status.logins === false ? [note('loginsOff')] : []);
  showStacks(status);
  showMirror(status.mirror);
  showClients(status);
  showDifferences(cluster);
  showHistory(cluster.history.moves);
}
