package org.chancery.features.monitors.console;

import org.chancery.console.account.DisplayNameResolver;
import org.chancery.console.shell.DateTimeFormats;
import org.chancery.console.shell.ErrorMessages;
import org.chancery.console.shell.ModelTextCache;
import org.chancery.engine.api.node.Engine;
import org.chancery.features.alerts.AlertService;
import org.chancery.features.monitors.MonitorService;

/** Services and lookups shared by the screens of monitors. */
record AlertContext(
        Engine engine, ModelTextCache models, ErrorMessages errors, DateTimeFormats time, DisplayNameResolver people) {

    AlertService alerts() {
        return engine.service(AlertService.class);
    }

    MonitorService monitors() {
        return engine.service(MonitorService.class);
    }
}
