package org.chancery.engine;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Map;
import org.chancery.engine.Inboxes.Filter;
import org.chancery.engine.Inboxes.Whose;
import org.chancery.engine.casefile.Transactions;
import org.operaton.bpm.engine.ProcessEngine;
import org.operaton.bpm.engine.impl.cfg.ProcessEngineConfigurationImpl;

/** Base class for the inbox tests. Each test uses its own district. */
abstract class InboxChecks {

    static final Filter ALL = Filter.of(Whose.GROUPS);
    static final String CITIZEN = "65010219900307451X";

    final InboxOffice office;

    InboxChecks(InboxOffice office) {
        this.office = office;
    }

    Engine engine() {
        return office.engine();
    }

    Inboxes inboxes() {
        return engine().workplace().inboxes();
    }

    String file(String district, String company, Map<String, Object> more) {
        return ListedPermits.file(engine(), district, company, more);
    }

    List<String> titles(Actor actor, Filter filter) {
        return ListedPermits.titles(engine(), actor, filter);
    }

    ProcessEngine operaton() {
        return ((EngineNode) engine()).processEngine();
    }

    Transactions transactions() {
        return new Transactions((ProcessEngineConfigurationImpl) operaton().getProcessEngineConfiguration());
    }

    static void refused(Runnable act, String code) {
        assertThatThrownBy(act::run).isInstanceOf(EngineException.class).hasMessageContaining(code);
    }
}
