package org.chancery.console.erasures;

import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.H2;
import com.vaadin.flow.component.html.NativeButton;
import com.vaadin.flow.component.html.Paragraph;
import com.vaadin.flow.component.html.Section;
import org.chancery.console.access.SignedIn;
import org.chancery.console.shell.Notice;
import org.chancery.console.shell.Refusals;
import org.chancery.engine.Actor;
import org.chancery.engine.EngineException;
import org.chancery.engine.Erasures;
import org.chancery.engine.Erasures.Course;
import org.chancery.engine.Erasures.State;
import org.chancery.engine.Households;

/** Shows an erasure's subject and status, and lets the data officer decide on it if permitted. */
class DecisionPanel extends Section {

    private static final long serialVersionUID = 1;

    private final transient Refusals refusals;
    private final transient Course erasure;
    private final Div above = new Div();

    DecisionPanel(Erasures erasures, Refusals refusals, ErasureWords words, Erasures.Erasure erasure) {
        this(refusals, erasure);
        Actor actor = SignedIn.actor();
        add(new H2(getTranslation("erasures.one", erasure.caseNumber())), above);
        erasures.persons(actor, erasure.caseNumber()).stream()
                .filter(person ->
                        person.id().equals(erasure.person()) || erasure.keys().contains(person.id()))
                .forEach(person -> add(words.whom(person, getLocale())));
        add(words.facts(erasure, getLocale()));
        if (erasure.state() == State.REQUESTED) {
            add(
                    new PapersAtStake(erasures.papers(actor, erasure.caseNumber(), erasure.person()), words),
                    decision(
                            getTranslation("erasures.final.text"),
                            () -> erasures.confirm(actor, erasure.id()),
                            () -> erasures.decline(actor, erasure.id())));
        }
    }

    DecisionPanel(Households households, Refusals refusals, ErasureWords words, Households.Erasure erasure) {
        this(refusals, erasure);
        Actor actor = SignedIn.actor();
        add(new H2(getTranslation("households.erasure.at", erasure.device())), above);
        households.tenancies(actor, erasure.device()).stream()
                .filter(tenancy -> tenancy.number() == erasure.tenancy())
                .forEach(tenancy -> add(new Paragraph(words.household(tenancy, getLocale()))));
        add(words.facts(erasure, getLocale()));
        if (erasure.state() == State.REQUESTED) {
            add(decision(
                    getTranslation("households.final.text"),
                    () -> households.confirm(actor, erasure.id()),
                    () -> households.decline(actor, erasure.id())));
        }
    }

    private DecisionPanel(Refusals refusals, Course erasure) {
        this.refusals = refusals;
        this.erasure = erasure;
        addClassName("erasure-decision");
    }

    boolean shows(Course other) {
        return erasure.equals(other);
    }

    private Div decision(String warning, Runnable confirming, Runnable declining) {
        boolean own = erasure.requestedBy().equals(SignedIn.actor().personId());
        NativeButton decline = new NativeButton(
                getTranslation(own ? "erasures.withdraw" : "erasures.decline"), click -> act(declining));
        decline.addClassNames("action", "plain");
        Div bar = new Div();
        bar.addClassName("holding");
        if (own) {
            bar.add(new Paragraph(getTranslation("erasures.second")), decline);
            return bar;
        }
        NativeButton confirm = new NativeButton(getTranslation("erasures.confirm"));
        confirm.addClassNames("action", "primary");
        confirm.addClickListener(click -> {
            confirm.setEnabled(false);
            act(confirming);
            confirm.setEnabled(true);
        });
        bar.add(confirm, decline);
        return new Div(new Notice(Notice.Kind.NOTE, getTranslation("erasures.final"), warning, bar));
    }

    private void act(Runnable act) {
        above.removeAll();
        try {
            act.run();
            ErasuresView.look("id", erasure.id());
        } catch (EngineException refusal) {
            above.add(refusals.notice(refusal, getLocale()));
        }
    }
}
