import type { SlackContext } from '../context.ts';
import { renderSelectAllButton } from '../form/view.ts';
import { createViewContext } from '../request-view.ts';
import type { MessageContent } from '../text/blocks.ts';
import { renderDecommissionReport } from '../views/commands/decommission.ts';
import { loadListedRequests } from './request-list.ts';

/** Handles `/moveout status <ocp>`: says whether the OCP can be decommissioned, and what must move first. */
export async function handleOcpStatusCommand(slack: SlackContext, ocp: string): Promise<MessageContent> {
  const assessment = await slack.engine.assessOcp(ocp);
  const unsettledRequests = await loadListedRequests(slack, assessment.unsettledRequests);
  const report = { ...createViewContext(slack), ...assessment, unsettledRequests };
  const button = report.eligibleCount === 0 ? undefined : renderSelectAllButton(ocp);
  return renderDecommissionReport(report, button);
}
