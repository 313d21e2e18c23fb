package org.chancery.console.enactment;

import com.vaadin.flow.router.AfterNavigationEvent;
import com.vaadin.flow.server.ServiceInitEvent;
import com.vaadin.flow.server.VaadinServiceInitListener;
import org.chancery.console.access.SignedIn;
import org.chancery.console.workbench.Bench;
import org.chancery.engine.Actor;
import org.chancery.engine.Enactments;
import org.chancery.engine.Engine;
import org.chancery.engine.EngineException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.stereotype.Component;

/** Records attempts to open a workbench view without permission. */
@Component
class TurnedAway implements VaadinServiceInitListener {

    private static final long serialVersionUID = 1;
    private static final Logger LOG = LoggerFactory.getLogger(TurnedAway.class);

    private final transient Engine engine;

    TurnedAway(Engine engine) {
        this.engine = engine;
    }

    @Override
    public void serviceInit(ServiceInitEvent service) {
        service.getSource().addUIInitListener(page -> page.getUI().addAfterNavigationListener(this::arrived));
    }

    private void arrived(AfterNavigationEvent event) {
        if (event.getLocation().getFirstSegment().equals("workbench")
                && SignedIn.find().isPresent()) {
            Actor actor = SignedIn.actor();
            if (!Bench.writes(actor) && !actor.is(Actor.Role.AUDITOR)) {
                record(actor);
            }
        }
    }

    private void record(Actor actor) {
        try {
            engine.workbench().enactments().refused(actor, Enactments.Way.SCREEN);
        } catch (EngineException unrecorded) { // access is denied regardless
            LOG.warn("Failed to record a denied workbench access: {}", unrecorded.toString());
        }
    }
}
