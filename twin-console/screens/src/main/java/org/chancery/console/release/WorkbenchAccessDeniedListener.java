package org.chancery.console.release;

import com.vaadin.flow.router.AfterNavigationEvent;
import com.vaadin.flow.server.ServiceInitEvent;
import com.vaadin.flow.server.VaadinServiceInitListener;
import org.chancery.console.account.CurrentUser;
import org.chancery.console.workbench.WorkbenchContext;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.api.node.Engine;
import org.chancery.engine.api.workbench.ReleaseService;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.stereotype.Component;

/** Records attempts to open a workbench view without permission. */
@Component
class WorkbenchAccessDeniedListener implements VaadinServiceInitListener {

    private static final Logger LOG = LoggerFactory.getLogger(WorkbenchAccessDeniedListener.class);

    private final transient Engine engine;

    WorkbenchAccessDeniedListener(Engine engine) {
        this.engine = engine;
    }

    @Override
    public void serviceInit(ServiceInitEvent service) {
        service.getSource().addUIInitListener(init -> init.getUI().addAfterNavigationListener(this::afterNavigation));
    }

    private void afterNavigation(AfterNavigationEvent event) {
        if (event.getLocation().getFirstSegment().equals("workbench")
                && CurrentUser.find().isPresent()) {
            Actor actor = CurrentUser.actor();
            if (!WorkbenchContext.canEdit(actor) && !actor.hasRole(Actor.Role.AUDITOR)) {
                record(actor);
            }
        }
    }

    private void record(Actor actor) {
        try {
            engine.service(ReleaseService.class).recordDeniedAttempt(actor, ReleaseService.EntryPoint.SCREEN);
        } catch (EngineException error) { // access is denied regardless
            LOG.warn("Failed to record a denied workbench access: {}", error.toString());
        }
    }
}
