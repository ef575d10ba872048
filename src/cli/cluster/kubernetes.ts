import type { Job } from 'kubernetes-types/batch/v1.d.ts';
import type { PodSpec } from 'kubernetes-types/core/v1.d.ts';
import { type ClusterJob, mergeLines, partLine, shellLine } from './job.js';

export interface KubernetesJob extends ClusterJob {
  /** A container image with boundlab in its path. */
  readonly image: string;
  /** The persistent volume claim that holds the user's files and the results; pods see it as `place`. */
  readonly claim: string;
}

/** Seconds between looks at whether all parts are there. */
const PATIENCE = 30;

/** An indexed Job for the parts, and one that joins them as soon as all are there: Jobs can not wait for each other. */
export function kubernetesJobs(job: KubernetesJob): { apiVersion: 'v1'; kind: 'List'; items: Job[] } {
  const { name, parts, needs } = job;
  const [records, report] = mergeLines(job);
  const join = [
    `mkdir -p ${shellLine([job.results])}`,
    `until ${records}; [ $? -ne 2 ]; do sleep ${PATIENCE}; done`,
    `${report} > ${shellLine([`${job.results}/report.txt`])} || [ $? -ne 2 ]`,
  ].join('\n');
  return {
    apiVersion: 'v1',
    kind: 'List',
    items: [
      {
        apiVersion: 'batch/v1',
        kind: 'Job',
        metadata: { name },
        spec: {
          completionMode: 'Indexed',
          completions: parts,
          parallelism: Math.min(parts, needs.atOnce ?? parts),
          backoffLimitPerIndex: RETRIES,
          template: { spec: podOf(job, partLine(job, '$((JOB_COMPLETION_INDEX + 1))')) },
        },
      },
      {
        apiVersion: 'batch/v1',
        kind: 'Job',
        metadata: { name: `${name}-merge` },
        spec: { template: { spec: podOf(job, join) } },
      },
    ],
  };
}

/** A pod that was killed is followed by another, which goes on where it was. */
const RETRIES = 5;

function podOf({ place, image, claim, needs: { cpus, memory } }: KubernetesJob, script: string): PodSpec {
  return {
    restartPolicy: 'Never',
    containers: [
      {
        name: 'boundlab',
        image,
        command: ['sh', '-c', script],
        workingDir: place,
        resources: { requests: { cpu: String(cpus), ...(memory === undefined ? {} : { memory }) } },
        volumeMounts: [{ name: 'files', mountPath: place }],
      },
    ],
    volumes: [{ name: 'files', persistentVolumeClaim: { claimName: claim } }],
  };
}
