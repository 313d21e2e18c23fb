package org.chancery.engine.api.node;

import org.chancery.engine.api.account.AccountService;
import org.chancery.engine.api.account.LoginService;
import org.chancery.engine.api.account.OrganisationService;
import org.chancery.engine.api.admin.ProcessAdminService;
import org.chancery.engine.api.cases.CaseCertificationService;
import org.chancery.engine.api.cases.CaseService;
import org.chancery.engine.api.document.DocumentService;
import org.chancery.engine.api.erasure.ErasureService;
import org.chancery.engine.api.model.ModelService;
import org.chancery.engine.api.sla.SlaService;
import org.chancery.engine.api.task.InboxService;
import org.chancery.engine.api.task.UserTaskService;

/** Looks up the services of the core and of the installed modules. Thread-safe, as are the services. */
public interface EngineServices {

    /**
     * Returns the service with this interface.
     *
     * @throws IllegalArgumentException if neither the core nor an installed module provides it
     */
    <T> T service(Class<T> type);

    default ModelService models() {
        return service(ModelService.class);
    }

    default CaseService cases() {
        return service(CaseService.class);
    }

    default UserTaskService tasks() {
        return service(UserTaskService.class);
    }

    default InboxService inboxes() {
        return service(InboxService.class);
    }

    default DocumentService documents() {
        return service(DocumentService.class);
    }

    default SlaService sla() {
        return service(SlaService.class);
    }

    default OrganisationService organisation() {
        return service(OrganisationService.class);
    }

    default ProcessAdminService processAdmin() {
        return service(ProcessAdminService.class);
    }

    default LoginService logins() {
        return service(LoginService.class);
    }

    /** Returns the service that stores user accounts. */
    default AccountService accounts() {
        return service(AccountService.class);
    }

    default CaseCertificationService certifications() {
        return service(CaseCertificationService.class);
    }

    default ErasureService erasures() {
        return service(ErasureService.class);
    }

    default ClusterNodeService nodes() {
        return service(ClusterNodeService.class);
    }

    default SideLedgerAdminService ledgers() {
        return service(SideLedgerAdminService.class);
    }
}
