package org.chancery.engine;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Map;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.api.node.Engine;
import org.chancery.engine.api.task.InboxService;
import org.chancery.engine.api.task.InboxService.Filter;
import org.chancery.engine.api.task.InboxService.Scope;
import org.chancery.engine.node.EngineNode;
import org.chancery.engine.operaton.CommandTransactionRunner;
import org.chancery.engine.spi.sql.TransactionRunner;
import org.operaton.bpm.engine.ProcessEngine;
import org.operaton.bpm.engine.impl.cfg.ProcessEngineConfigurationImpl;

/** Base class for the inbox tests. Each test uses its own district. */
abstract class AbstractInboxChecks {

    static final Filter ALL = Filter.of(Scope.GROUPS);
    static final String CITIZEN = "65010219900307451X";

    final InboxNodeFixture fixture;

    AbstractInboxChecks(InboxNodeFixture fixture) {
        this.fixture = fixture;
    }

    Engine engine() {
        return fixture.engine();
    }

    InboxService inboxes() {
        return engine().inboxes();
    }

    String submit(String district, String company, Map<String, Object> more) {
        return InboxPermitFixture.submit(engine(), district, company, more);
    }

    List<String> titles(Actor actor, Filter filter) {
        return InboxPermitFixture.titles(engine(), actor, filter);
    }

    ProcessEngine operaton() {
        return ((EngineNode) engine()).processEngine();
    }

    TransactionRunner transactions() {
        return new CommandTransactionRunner(
                (ProcessEngineConfigurationImpl) operaton().getProcessEngineConfiguration());
    }

    static void assertRejected(Runnable action, String code) {
        assertThatThrownBy(action::run).isInstanceOf(EngineException.class).hasMessageContaining(code);
    }
}
