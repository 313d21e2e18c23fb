package org.chancery.console.parties;

import java.util.List;
import org.chancery.console.account.DisplayNameResolver;
import org.chancery.console.invitations.InvitationService;
import org.chancery.console.shell.ConsoleModule;
import org.chancery.console.shell.ErrorMessages;
import org.chancery.console.shell.ModelTextCache;
import org.chancery.engine.api.node.Engine;
import org.springframework.context.annotation.Configuration;

/** Adds the parties to the case page. */
@Configuration(proxyBeanMethods = false)
record PartiesConsoleModule(
        Engine engine,
        ModelTextCache texts,
        DisplayNameResolver people,
        ErrorMessages errors,
        InvitationService invitations)
        implements ConsoleModule {

    @Override
    public List<ConsoleModule.CasePanel> casePanels() {
        return List.of(new PartiesPanel(engine, texts, people, errors, invitations.baseUrl()));
    }
}
