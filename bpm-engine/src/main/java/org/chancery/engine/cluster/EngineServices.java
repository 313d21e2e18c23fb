package org.chancery.engine.cluster;

import java.util.Optional;
import org.chancery.engine.BackOfficeServices;
import org.chancery.engine.CaseCertificationService;
import org.chancery.engine.CaseService;
import org.chancery.engine.CityServices;
import org.chancery.engine.ClusterNodeService;
import org.chancery.engine.ErasureService;
import org.chancery.engine.ModelService;
import org.chancery.engine.SideLedgerAdminService;
import org.chancery.engine.UserTaskService;
import org.chancery.engine.WorkbenchServices;
import org.chancery.engine.membership.MembershipApprovalService;
import org.chancery.engine.shard.ShardCoordinator;

/**
 * The services of one node's engine.
 *
 * @param membershipApprovals decides membership changes; present only on cluster nodes
 */
public record EngineServices(
        ModelService models,
        CaseService cases,
        UserTaskService tasks,
        BackOfficeServices backOffice,
        WorkbenchServices workbench,
        CityServices city,
        CaseCertificationService certifications,
        ErasureService erasures,
        RestorationService restorations,
        ClusterNodeService nodes,
        SideLedgerAdminService ledgers,
        ShardCoordinator registry,
        Optional<MembershipApprovalService> membershipApprovals) {

    /** @throws IllegalStateException on a standalone node, which never receives forwarded commands */
    MembershipApprovalService requireMembershipApprovals() {
        return membershipApprovals.orElseThrow(() -> new IllegalStateException("this node belongs to no cluster"));
    }
}
