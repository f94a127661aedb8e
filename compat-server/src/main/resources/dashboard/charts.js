// Keeps the last half hour of samples in this browser tab, and draws them.

import { byId, element, LANGUAGE, localTime, word } from './page.js';

const SAMPLES_KEY = 'catamaran.samples';
const KEPT_MS = 30 * 60 * 1000;

/** A longer silence of the member is drawn as a gap. */
const GAP_MS = 15000;

const PLOT = { left: 44, right: 316, top: 10, bottom: 110 };

/** The lines of Prometheus's text format that belong to Catamaran. */
export function parseMetrics(text) {
  return [...text.matchAll(/^(catamaran_\w+)(\{.*\})? (\S+)$/gm)]
    .map(([, name, labels = '', value]) => ({ name, labels, value: Number(value) }));
}

function sample({ status, metrics }, at, previous) {
  const written = (name) => metrics.filter((one) => one.name === name && one.labels.includes('outcome="done"'))
    .reduce((sum, one) => sum + one.value, 0);
  const writes = written('catamaran_write_seconds_count');
  const seconds = written('catamaran_write_seconds_sum');
  return {
    at, writes, seconds,
    persistent: status.stacks[status.reading]?.instances,
    ephemeral: status.leases.count,
    lag: status.mirror.running ? status.mirror.lagRecords : null,
    latency: writes > previous?.writes ? 1000 * (seconds - previous.seconds) / (writes - previous.writes) : null
  };
}

function svg(name, attributes, text) {
  const made = document.createElementNS('http://www.w3.org/2000/svg', name);
  Object.entries(attributes).forEach(([key, value]) => made.setAttribute(key, value));
  made.textContent = text ?? '';
  return made;
}

const format = (value) => value.toLocaleString(LANGUAGE, { maximumFractionDigits: 1 });

/** The next of 2, 4, 10, 20, 40, …, so that half of it is a round number too. */
function axisTop(highest) {
  const power = 10 ** Math.floor(Math.log10(Math.max(1, highest)));
  return [2, 4, 10].map((step) => step * power).find((top) => top >= highest);
}

function draw(id, samples, keys) {
  const series = keys.map((key) => samples.filter((one) => Number.isFinite(one[key])).map((one) => [one.at, one[key]]));
  const top = axisTop(Math.max(0, ...series.flat().map(([, value]) => value)));
  const [from, to] = [samples[0].at, samples.at(-1).at];
  const x = (at) => PLOT.left + (PLOT.right - PLOT.left) * (at - from) / Math.max(1, to - from);
  const y = (value) => PLOT.bottom - (PLOT.bottom - PLOT.top) * value / top;
  const chart = svg('svg', { viewBox: '0 0 320 130', 'aria-hidden': true });
  [0, top / 2, top].forEach((value) => chart.append(
    svg('line', { x1: PLOT.left, x2: PLOT.right, y1: y(value), y2: y(value) }),
    svg('text', { x: PLOT.left - 4, y: y(value) + 4, 'text-anchor': 'end' }, format(value))));
  chart.append(
    svg('text', { x: PLOT.left, y: 126 }, localTime(from)),
    svg('text', { x: PLOT.right, y: 126, 'text-anchor': 'end' }, localTime(to)));
  const legend = element('p');
  series.forEach((points, n) => {
    const steps = points.map(([at, value], i) =>
      `${i > 0 && at - points[i - 1][0] < GAP_MS ? 'L' : 'M'}${x(at).toFixed(1)} ${y(value).toFixed(1)}h0`);
    chart.append(svg('path', { d: steps.join(''), class: `series-${n}` }));
    const latest = points.length ? format(points.at(-1)[1]) : word('noSamples');
    legend.append(element('span', keys.length > 1 ? `${word(keys[n])} ${latest}` : latest, `series-${n}`));
  });
  byId(id).replaceChildren(legend, chart);
}

export function drawCharts(cluster, now) {
  const samples = JSON.parse(sessionStorage.getItem(SAMPLES_KEY) ?? '[]').filter((one) => one.at > now - KEPT_MS);
  samples.push(sample(cluster, now, samples.at(-1)));
  sessionStorage.setItem(SAMPLES_KEY, JSON.stringify(samples));
  draw('instances-graph', samples, ['persistent', 'ephemeral']);
  draw('lag-graph', samples, ['lag']);
  draw('latency-graph', samples, ['latency']);
}
