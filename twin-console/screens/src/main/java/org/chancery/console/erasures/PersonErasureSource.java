package org.chancery.console.erasures;

import com.vaadin.flow.component.Component;
import com.vaadin.flow.component.html.Anchor;
import java.util.List;
import org.chancery.console.account.CurrentUser;
import org.chancery.console.privacy.ErasureDecisionPanel;
import org.chancery.console.privacy.ErasureFormatter;
import org.chancery.console.privacy.ErasureSource;
import org.chancery.console.shell.ErrorMessages;
import org.chancery.engine.api.erasure.ErasureService.Erasure;
import org.chancery.engine.api.node.Engine;

/** The persons named in cases. */
record PersonErasureSource(Engine engine, ErrorMessages errors, ErasureFormatter formatter)
        implements ErasureSource<Erasure> {

    @Override
    public Search search() {
        return new Search("case", "case.number", "erasures.persons.go", "case.number");
    }

    @Override
    public Component subjectsPanel(String caseNumber) {
        return new DataSubjectsPanel(engine, errors, formatter, caseNumber);
    }

    @Override
    public List<Erasure> list() {
        return engine.erasures().list(CurrentUser.actor());
    }

    @Override
    public Component subjectLink(Erasure erasure) {
        return new Anchor("case/" + erasure.caseNumber(), erasure.caseNumber());
    }

    @Override
    public ErasureDecisionPanel decisionPanel(Erasure erasure) {
        return new ErasureDecisionPanel(engine.erasures(), errors, formatter, erasure);
    }
}
