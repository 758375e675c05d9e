import type { MessageContent } from '../blocks/builders.ts';
import type { SlackContext } from '../context.ts';
import { renderSelectAllButton } from '../form/view.ts';
import { loadListedRequests } from '../request-list.ts';
import { createViewContext } from '../request-view.ts';
import { renderDecommissionReport } from '../views/decommission.ts';

/** Handles `/moveout status <ocp>`: says whether the OCP can be decommissioned, and what must move first. */
export async function handleOcpStatusCommand(slack: SlackContext, ocp: string): Promise<MessageContent> {
  const assessment = await slack.engine.assessOcp(ocp);
  const unsettledRequests = await loadListedRequests(slack, assessment.unsettledRequests);
  const report = { ...createViewContext(slack), ...assessment, unsettledRequests };
  const button = report.eligibleCount === 0 ? undefined : renderSelectAllButton(ocp);
  return renderDecommissionReport(report, button);
}
