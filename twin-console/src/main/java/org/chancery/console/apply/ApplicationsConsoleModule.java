package org.chancery.console.apply;

import java.util.List;
import org.chancery.console.shell.ConsoleModule;
import org.chancery.console.shell.ErrorMessages;
import org.chancery.engine.Engine;
import org.springframework.context.annotation.Configuration;

/** Adds withdrawal to the case page. */
@Configuration(proxyBeanMethods = false)
record ApplicationsConsoleModule(Engine engine, ErrorMessages errors) implements ConsoleModule {

    @Override
    public List<ConsoleModule.CasePanel> casePanels() {
        return List.of(new WithdrawalPanel(engine.cases(), errors));
    }
}
