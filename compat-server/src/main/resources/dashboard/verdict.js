// Decides what is wrong with the cluster, and which reasons belong to which direction. Pure.

import { rule } from './page.js';

export const PHASES = ['LEGACY', 'MIRRORING', 'JRAFT', 'FINALIZED'];

/** The limit of the alert CatamaranMirrorBehind. */
const STALLED_MS = 30000;

/** The phase that the cluster is in, or is leaving in a switch. */
export const phaseIndex = (status) => PHASES.indexOf(status.fence?.from ?? status.phase);

export const leadsBack = (reason, status) => reason.rule.startsWith('way-back')
  || (PHASES.includes(reason.step) && PHASES.indexOf(reason.step) < phaseIndex(status));

/** The key of the text for the way back where no phase lies behind. */
export function wayBack(status) {
  if (status.phase === 'FINALIZED') return 'backFinal';
  if (status.phase !== 'LEGACY') return 'nothingNow';
  const nacos1 = status.members.some((member) => member.kind === 'REAL' && !/^[2-9]/.test(member.version ?? ''));
  return nacos1 ? 'backLegacy' : 'backMembers';
}

export const asReason = (finding) => ({
  rule: finding.check, member: finding.member, evidence: `${finding.evidence}; ${finding.danger}`, change: finding.advice
});

function ofThisMember({ status, metrics }) {
  const upstreams = metrics.filter((metric) => metric.name === 'catamaran_upstream_up');
  return [
    !status.ready && { rule: 'not-ready', evidence: status.outOfService },
    status.notSaved && { rule: 'not-saved', evidence: status.notSaved },
    status.broken && { rule: 'member-broken', member: status.member, evidence: status.broken },
    upstreams.length > 0 && upstreams.every((metric) => metric.value === 0) && {
      rule: 'no-upstream',
      evidence: `no answer from ${upstreams.map((metric) => /upstream="([^"]*)"/.exec(metric.labels)?.[1]).join(', ')}`,
      change: "start one of them, or a companion ('catamaran companion', then set catamaran.config.upstream)"
    }
  ];
}

function ofRecords({ status }) {
  return [
    status.mirror.lagMs > STALLED_MS && { rule: 'mirror-stalled' },
    ...(status.recordProblems?.records ?? []).slice(0, 5).map((problem) => ({
      rule: problem.rule === 'record-unreadable' ? 'record-hidden' : 'never-balancing',
      member: problem.record, evidence: problem.what, change: problem.advice
    }))
  ];
}

/** The reasons for an amber or red verdict, the worst first; none if all is well. */
export function findProblems(cluster) {
  const { status } = cluster;
  const down = status.members.filter((member) => member.state !== 'UP')
    .map((member) => ({ rule: 'unreachable', member: member.address }));
  // until a majority runs Catamaran nobody decides, which is the ordinary start of an upgrade
  const beginning = status.knowledge === 'NEVER_DECIDED';
  const reasons = cluster.reasons
    .filter((reason) => !(beginning && reason.rule === 'no-leader'))
    .filter((reason) => !(status.recordProblems?.count > 0 && reason.rule === 'never-balancing'));
  const all = [...ofThisMember(cluster), ...ofRecords(cluster), ...reasons, ...down, ...cluster.preflight.map(asReason)]
    .filter(Boolean)
    .filter((one, i, list) => list.findIndex((other) => other.rule === one.rule && other.member === one.member) === i);
  return ['bad', 'warn'].flatMap((level) => all.filter((one) => rule(one.rule).level === level));
}
