/** Writes the page, which `survey` and `report` share. */

import { library } from '../api/handbook.js';
import type { SurveyResult } from '../api/survey/survey.js';
import { type ReportAssets, type ReportContent, report } from '../web/data/report.js';
import { surveyOfRun, surveyPageIds, verdictOf } from '../web/data/survey.js';
import type { PageParts } from '../web/html.js';
import { onePage } from '../web/onePage.js';
import { compress } from './compress.js';
import { writeMarkup } from './files.js';
import { readAsset, readTextAsset, readTheoremSource } from './pageAssets.js';

declare const BOUNDLAB_VERSION: string;

type PageAssets = Omit<PageParts, 'packed'> &
  ReportAssets & {
    readonly engine: string;
    readonly preview: Uint8Array;
  };

/** Reads the scripts, styles and texts that the build wrote for the page. */
export function readAssets(): PageAssets {
  return {
    script: readTextAsset('page.js'),
    styles: readTextAsset('page.css'),
    engine: readTextAsset('worker.js'),
    version: BOUNDLAB_VERSION,
    preview: readAsset('preview.png'),
    sourceOf: readTheoremSource,
  };
}

/** Writes the page as one file, and returns its size in bytes. */
export function writePage(out: string, content: ReportContent, assets: PageAssets): number {
  return writeMarkup(out, onePage(content, assets, compress));
}

/** Writes the page for the finished tasks of a survey. It tests nothing. */
export function writeSurveyPage(
  out: string,
  rows: readonly string[],
  finished: readonly SurveyResult[],
  seed: number,
): void {
  const verdicts = finished.flatMap((result) => verdictOf(result) ?? []);
  const survey = surveyOfRun(rows, finished);
  const checked = { library, ids: surveyPageIds(rows), seed, level: 'default', verdicts, survey };
  const assets = readAssets();
  writePage(out, report(checked, assets), assets);
}
