/** The command `worst-case`: solves the PEP of one claim, and writes its certificate or its SDP. */

import {
  type CertificateSummary,
  type ComparedWorstCase,
  worstCase as solve,
  type WorstCaseOptions,
} from '../../api/worstCase.ts';
import { explainWorstCase } from '../../output/format/worstCase.ts';
import type { InlineOptions } from '../arguments/inlineTheorem.ts';
import { FILE_FORMATS } from '../files/fileFormats.ts';
import { defaultOutputPath, expectWritable, writeOutput } from '../files/files.ts';
import { solverProgress } from '../terminal/solverProgress.ts';
import { stdout } from '../terminal/streams.ts';
import { EXIT } from '../terminal/usage.ts';
import { loadWorkspace } from '../theorems/loadTheoremFiles.ts';
import { printReport, requirePep, selectTheorem } from '../theorems/singleTheorem.ts';

interface Options extends InlineOptions, Omit<WorstCaseOptions, 'certify' | 'export'> {
  /** The file for the certificate, or `true` for the default name. */
  readonly certify?: string | true;
  readonly export?: string;
  readonly json?: boolean;
  readonly quiet?: boolean;
}

/** The result with the names of the written files instead of their contents. */
export interface WorstCaseOutput extends ComparedWorstCase {
  readonly certificate?: CertificateSummary & { readonly file?: string };
  readonly export?: { readonly file?: string; readonly optimum: string };
}

export async function worstCase([argument, ...others]: string[], options: Options): Promise<number> {
  const { certify, export: sdpaFile, json, quiet, inline, ...query } = options;
  const selected = selectTheorem(await loadWorkspace([argument, ...others], inline), argument);
  const defaultName = `${selected.id.replaceAll('/', '--')}.certificate.json`;
  const certificateFile = certify === true ? defaultOutputPath('.', defaultName) : certify;
  if (certificateFile !== undefined) expectWritable(certificateFile, FILE_FORMATS.certificate);
  if (sdpaFile !== undefined) expectWritable(sdpaFile);
  const { onProgress, stop } = solverProgress(quiet);
  const request = { ...query, certify: certify !== undefined, export: sdpaFile !== undefined };
  const { files = {}, ...result } = requirePep(selected, () => {
    try {
      return solve(selected, request, { onProgress });
    } finally {
      stop();
    }
  });
  if (files.certificate)
    writeOutput(certificateFile!, `${JSON.stringify(files.certificate)}\n`, FILE_FORMATS.certificate);
  if (files.sdpa) writeOutput(sdpaFile!, files.sdpa);
  const output: WorstCaseOutput = {
    ...result,
    certificate: result.certificate && { ...result.certificate, file: files.certificate && certificateFile },
    export: result.export && { file: sdpaFile, ...result.export },
  };
  if (json) stdout().write(`${JSON.stringify(output)}\n`);
  else printReport(explainWorstCase(result, selected.style), notes(output));
  return EXIT[result.outcome];
}

function notes({ certificate, export: sdpa, worstFunction, verdict }: WorstCaseOutput): string[] {
  return [
    ...(certificate?.file ? [`Wrote the certificate to ${certificate.file}`] : []),
    ...(sdpa ? [`Wrote the SDP to ${sdpa.file}; its optimal value is ${sdpa.optimum}`] : []),
    ...(worstFunction?.replay ? [`Reproduce:  ${worstFunction.replay}`] : []),
    ...(verdict === 'holds' && !certificate ? ['Hint: --certify verifies the bound in exact arithmetic.'] : []),
  ];
}
