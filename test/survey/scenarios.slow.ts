/** Audits the properties and the constants that the scenarios declare. */
import { auditFacts } from '../support/auditFacts.ts';

auditFacts('declared');
