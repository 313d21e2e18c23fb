package org.chancery.demo.office;

import com.vaadin.flow.component.Component;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.Span;
import com.vaadin.flow.dom.Element;
import com.vaadin.flow.server.VaadinRequest;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.chancery.console.shell.ConsoleModule;
import org.chancery.console.shell.UiChangeBroadcaster;
import org.chancery.console.shell.UserPreferences;
import org.chancery.console.shell.Widgets;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.node.Engine;
import org.springframework.core.annotation.Order;

/** Adds the persona switch, the clock, and the progress of the example cases, to the header, and shows the tour. */
@Order(0) // its controls come before those of the features
record DemoConsoleModule(
        Engine engine,
        DemoProgress progress,
        Optional<DemoHistory> history,
        Optional<DemoConsortium> consortium,
        UiChangeBroadcaster live)
        implements ConsoleModule {

    @Override
    public List<Component> headerItems(Actor user) {
        List<Component> items = new ArrayList<>(List.of(personaSwitch()));
        history.map(DemoClockControl::new).ifPresent(items::add);
        consortium
                .filter(_ -> engine.ledger().memberScope().isShared())
                .map(DemoLieControl::new)
                .ifPresent(items::add);
        if (progress.percent() < 100) {
            items.add(progressChip());
        }
        return items;
    }

    @Override
    public List<Component> banners() {
        return UserPreferences.cookie(VaadinRequest.getCurrent(), DemoAccounts.TOUR_COOKIE).stream()
                .<Component>map(caseNumber -> new DemoTourBanner(engine, live, caseNumber))
                .toList();
    }

    @Override
    public List<Component> loginPanels() {
        return List.of(new DemoLoginPanel(engine));
    }

    @Override
    public List<String> stylesheets() {
        return List.of("demo.css");
    }

    /** The list is created when it is first opened, so that it does not weigh on every page. */
    private Component personaSwitch() {
        Div control = Widgets.box("persona-switch");
        String label = control.getTranslation("demo.switch");
        Element summary = new Element("summary")
                .setAttribute("class", "bare")
                .setAttribute("data-icon", "people")
                .setAttribute("aria-label", label)
                .setAttribute("title", label);
        Element details = new Element("details").appendChild(summary);
        details.addEventListener("toggle", opened -> {
            if (details.getChildCount() == 1) {
                Div panel = Widgets.box(
                        "persona-panel",
                        DemoLoginPanel.servicesOrMembers(control, engine),
                        DemoPersonaForm.list(control, DemoLoginPanel.ownUsers(engine)));
                details.appendChild(panel.getElement());
            }
        });
        control.getElement().appendChild(details);
        return control;
    }

    private Component progressChip() {
        Span chip = Widgets.span("demo-progress", "");
        Runnable update = () -> {
            chip.setText(chip.getTranslation("demo.progress", progress.percent()));
            chip.setVisible(progress.percent() < 100);
        };
        update.run();
        live.subscribe(chip, update::run);
        return chip;
    }
}
