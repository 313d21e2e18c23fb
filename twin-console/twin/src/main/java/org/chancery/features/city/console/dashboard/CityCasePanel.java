package org.chancery.features.city.console.dashboard;

import com.vaadin.flow.component.Component;
import com.vaadin.flow.component.html.Anchor;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.Paragraph;
import com.vaadin.flow.router.QueryParameters;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.chancery.console.diagram.BpmnViewer;
import org.chancery.console.shell.KeyValueList;
import org.chancery.console.shell.Widgets;
import org.chancery.engine.api.Actor;
import org.chancery.engine.api.task.UserTaskService;
import org.chancery.features.city.api.CityCaseService;
import org.chancery.features.city.api.CityCaseService.CityCase;
import org.chancery.features.city.console.dashboard.CityViewLocation.Param;
import org.chancery.features.city.twin.DeviceCommand;

/** Shows a city case at the selected time: its tokens, device commands and effect. */
class CityCasePanel extends CityDetailPanel {

    private final DiffingContainer details = new DiffingContainer("city-part");
    private final Div diagramArea = Widgets.box("diagram-place");
    private final DiffingContainer related = new DiffingContainer("city-part");
    private final BpmnViewer diagram = new BpmnViewer();
    private transient Optional<CityCase> rendered = Optional.empty();

    CityCasePanel(CityContext context) {
        super(context);
        addClassName("city-case");
        add(details, diagramArea, related);
    }

    @Override
    Optional<String> show(CityViewModel view) {
        String number = view.location().get(Param.CASE);
        Optional<CityCase> open = view.situation().findOpenCase(number);
        Optional<CityCaseService.Effect> effect = view.situation().effects().stream()
                .filter(one -> one.caseNumber().equals(number))
                .findFirst();
        Optional<String> subject = open.map(CityCase::subject).or(() -> effect.map(CityCaseService.Effect::subject));
        showHeader(view, view.t("city.case", number), subject.orElse(""));
        details.show(
                open.<Component>map(one -> new KeyValueList()
                                .addItem(
                                        view.t("city.case.service"),
                                        view.formatter().service(one))
                                .addItem(view.t("city.case.started"), view.formatTime(one.started()))
                                .addItem(
                                        view.t("city.case.current-step"),
                                        new Div(new Div(view.formatter().currentSteps(one)), view.dueLabel(one))))
                        .orElseGet(() -> Widgets.hint(
                                view.t(view.situation().isLive() ? "city.case.closed" : "city.case.not-then"))),
                new Paragraph(effect.map(one -> CityOverviewPanel.describeEffect(view, one))
                        .orElse("")),
                links(view, number, open.isPresent()));
        renderDiagram(view, open);
        Map<String, List<DeviceCommand>> commands = context.readModel().commands(number).stream()
                .filter(stage -> view.situation().hasOccurred(stage.at()))
                .collect(Collectors.groupingBy(DeviceCommand::id, LinkedHashMap::new, Collectors.toList()));
        related.show(
                section(
                        view.t("city.alerts"),
                        view.situation().alerts().stream()
                                .filter(alert -> alert.caseNumber().equals(Optional.of(number)))
                                .map(view::listEntry)
                                .toList()),
                section(
                        view.t("city.device.orders"),
                        commands.values().stream()
                                .map(stages -> DeviceStateRenderer.commandItem(
                                        view,
                                        stages,
                                        stages.getLast(),
                                        view.entityLink(stages.getLast().device())))
                                .toList()));
        return subject;
    }

    private Div links(CityViewModel view, String number, boolean open) {
        Div links = Widgets.box("city-places");
        if (open && context.canAct(view) && context.actor().hasRole(Actor.Role.CLERK)) {
            for (UserTaskService.Task task : context.engine().tasks().inbox(context.actor(), number)) {
                String name = context.formatter()
                        .models()
                        .elementName(task.definitionId(), task.element(), task.name(), getLocale());
                Anchor link = new Anchor(
                        "inbox?" + QueryParameters.of("task", task.id()).getQueryString(), name);
                link.setClassName("action primary");
                links.add(link);
            }
        }
        // analysts may see the city, but not case details
        if (context.actor().hasAnyRole(Actor.Role.CITY_OPERATOR, Actor.Role.AUDITOR, Actor.Role.ADMINISTRATOR)
                && number.matches("[\\w-]+")) {
            links.add(new Anchor("case/" + number, view.t("city.case.file")));
        }
        return links;
    }

    private void renderDiagram(CityViewModel view, Optional<CityCase> open) {
        if (open.equals(rendered)) {
            return;
        }
        if (open.isEmpty()) {
            diagramArea.removeAll();
        } else if (rendered.isEmpty()) {
            diagramArea.add(diagram);
        }
        rendered = open;
        open.ifPresent(one -> diagram.show(
                context.engine().models().diagram(one.definitionId()),
                view.t("case.diagram"),
                context.formatter().models().get(one.definitionId(), getLocale()),
                one.tokens(),
                List.of(),
                List.of()));
    }
}
