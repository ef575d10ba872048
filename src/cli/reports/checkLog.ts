/** Shows what a single check knows while it runs, and after it was interrupted. */

import { testedReading } from '../../api/handbook.ts';
import type { Progress as Step } from '../../common/control.ts';
import { formatRows, joinSections } from '../../common/layout.ts';
import { headlineLines } from '../../output/format/explain.ts';
import { readingLines } from '../../output/format/reading.ts';
import type { Progress } from '../terminal/progress.ts';
import { loadedTheorem, presentation, type Workspace } from '../theorems/loadTheoremFiles.ts';

/** A shorter check prints its reading only once, with the verdict. */
const READING_DELAY_MS = 1500;

export class CheckLog {
  private readonly results: string[] = [];
  private currentStep = 'validation';
  /** A step that does not know how far the check is keeps the last value. */
  private fraction = 0;
  private readingDue = performance.now() + READING_DELAY_MS;
  private readonly id: string;
  private readonly workspace: Workspace;

  constructor(id: string, workspace: Workspace) {
    this.id = id;
    this.workspace = workspace;
  }

  add({ message, isResult, fraction = this.fraction }: Step, progress: Progress): void {
    if (isResult) this.results.push(message);
    else {
      this.currentStep = message;
      this.fraction = fraction;
      progress.during(message, fraction);
    }
    // A theorem of the handbook has a short search, and a known reading.
    if (!this.workspace.displayNames.has(this.id)) return;
    if (isResult) progress.note(message);
    if (performance.now() < this.readingDue) return;
    this.readingDue = Infinity;
    progress.note(this.reading().join('\n'));
  }

  formatUnfinished(): string {
    const { name = this.id } = presentation(this.workspace, this.id);
    const headline = headlineLines({ label: 'INCOMPLETE', remark: 'interrupted; no verdict' }, name);
    const rows = formatRows(
      [
        ['Finished', ...this.results],
        ['Stopped in', this.currentStep],
      ],
      2,
    );
    return joinSections([[...headline, ...this.reading()], rows]);
  }

  private reading(): string[] {
    return readingLines(testedReading(loadedTheorem(this.workspace, this.id)));
  }
}
