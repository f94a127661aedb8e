// Language and DOM helpers. What servers and operators wrote only ever becomes a text node, so
// that it cannot become part of the page.

// ?lang=zh or ?lang=en overrules the browser
const WANTED = new URLSearchParams(location.search).get('lang') || navigator.language;
export const LANGUAGE = WANTED.toLowerCase().startsWith('zh') ? 'zh' : 'en';

let texts;

export async function loadTexts() {
  texts = await (await fetch('texts.json')).json();
}

export const word = (key) => texts.labels[key]?.[LANGUAGE] ?? key;

/** A rule's level and texts. One that this page does not know is shown as a warning, by its id. */
export const rule = (id) => texts.rules[id] ?? { level: 'warn', en: id, zh: id };

export const byId = (id) => document.getElementById(id);

export function element(name, text, style) {
  const made = document.createElement(name);
  if (text !== undefined) made.textContent = text ?? '';
  if (style) made.className = style;
  return made;
}

/** Replaces the children only if they changed, which keeps a selection and opened details. */
export function show(id, children) {
  const target = byId(id);
  const opened = new Set([...target.querySelectorAll('details[open]')].map((one) => one.dataset.key));
  children.flatMap((child) => [...child.querySelectorAll('details')])
    .forEach((one) => { one.open = opened.has(one.dataset.key); });
  const same = children.length === target.children.length
    && children.every((child, i) => child.isEqualNode(target.children[i]));
  if (!same) target.replaceChildren(...children);
}

/** Fills a table. A cell is a text, or a pair of text and style. */
export function showRows(id, titles, rows) {
  const head = element('tr', undefined, 'head');
  head.append(...titles.map((title) => element('th', word(title))));
  const body = rows.map((cells) => {
    const row = element('tr');
    cells.forEach((cell, i) => {
      const [text, style] = Array.isArray(cell) ? cell : [cell];
      const made = element('td', text ?? '', style);
      if (titles[i]) made.dataset.title = word(titles[i]);
      row.append(made);
    });
    return row;
  });
  show(id, titles.length ? [head, ...body] : body);
}

/** An instant in the reader's time zone; without the date if it is today. */
export function localTime(instant) {
  if (!instant) return '';
  const time = new Date(instant);
  const today = time.toDateString() === new Date().toDateString();
  return today ? time.toLocaleTimeString(LANGUAGE) : time.toLocaleString(LANGUAGE);
}
