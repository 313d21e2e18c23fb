package org.chancery.console.erasures;

import com.vaadin.flow.component.Component;
import com.vaadin.flow.component.Key;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.H1;
import com.vaadin.flow.component.html.H2;
import com.vaadin.flow.component.html.NativeButton;
import com.vaadin.flow.component.html.Paragraph;
import com.vaadin.flow.component.textfield.TextField;
import com.vaadin.flow.router.BeforeEnterEvent;
import com.vaadin.flow.router.BeforeEnterObserver;
import com.vaadin.flow.router.QueryParameters;
import com.vaadin.flow.router.Route;
import jakarta.annotation.security.RolesAllowed;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
import java.util.stream.Stream;
import org.chancery.console.privacy.ErasureDecisionPanel;
import org.chancery.console.privacy.ErasureFormatter;
import org.chancery.console.privacy.ErasureLinks;
import org.chancery.console.privacy.ErasureSource;
import org.chancery.console.shell.AbstractConsoleView;
import org.chancery.console.shell.ActionButton;
import org.chancery.console.shell.DataTable;
import org.chancery.console.shell.ErrorMessages;
import org.chancery.console.shell.UiChangeBroadcaster;
import org.chancery.console.shell.UnavailableShardsBanner;
import org.chancery.console.shell.Widgets;
import org.chancery.engine.api.erasure.ErasureService.Progress;
import org.chancery.engine.api.erasure.ErasureService.State;
import org.chancery.engine.api.node.Engine;
import org.chancery.engine.api.node.ShardRegistry;

/**
 * Lets data officers request erasures and decide on others' requests. The URL selects a search for data subjects,
 * or one erasure.
 */
@Route(ErasureLinks.ROUTE)
@RolesAllowed("DATA_OFFICER")
public class ErasuresView extends AbstractConsoleView implements BeforeEnterObserver {

    private static final Comparator<Progress> WAITING_THEN_NEWEST = Comparator.comparing(
                    (Progress erasure) -> erasure.state() != State.REQUESTED)
            .thenComparing(Progress::requestedAt, Comparator.reverseOrder());
    private final transient ErrorMessages errors;
    private final transient ErasureFormatter formatter;
    private final Div detail = new Div();
    private final Div list = new Div();
    private final transient SequencedMap<ErasureSource<?>, TextField> searches = new LinkedHashMap<>();
    private String selectedId = "";

    private record Row<E extends Progress>(ErasureSource<E> source, E erasure) {

        static <E extends Progress> Stream<Row<?>> list(ErasureSource<E> source) {
            return source.list().stream().map(erasure -> new Row<>(source, erasure));
        }

        static <E extends Progress> Stream<Row<?>> find(ErasureSource<E> source, String id) {
            return source.find(id).stream().map(erasure -> new Row<>(source, erasure));
        }

        Component subjectLink() {
            return source.subjectLink(erasure);
        }

        Component decisionPanel() {
            return source.decisionPanel(erasure);
        }
    }

    public ErasuresView(
            Engine engine,
            List<ErasureSource<?>> features,
            ShardRegistry shards,
            ErrorMessages errors,
            ErasureFormatter formatter,
            UiChangeBroadcaster live) {
        super("erasures.title");

        this.errors = errors;

        this.formatter = formatter;
        addClassNames("wide", "erasures");
        Paragraph lead = Widgets.lead(t("erasures.lead"));
        add(new H1(t("erasures.title")), lead);
        addSearchBar(new PersonErasureSource(engine, errors, formatter));
        features.forEach(this::addSearchBar);
        add(detail, new H2(t("erasures.all")), new UnavailableShardsBanner(shards, live), list);
        live.subscribe(this, this::refresh);
    }

    private void addSearchBar(ErasureSource<?> source) {
        String parameter = source.search().parameter();
        String label = t(source.search().button());
        TextField field = new TextField(t(source.search().label()));
        searches.put(source, field);
        field.addKeyPressListener(Key.ENTER, pressed -> ErasureLinks.navigate(parameter, field.getValue()));
        NativeButton go = new ActionButton(label, () -> ErasureLinks.navigate(parameter, field.getValue()));
        add(Widgets.box("search-bar", field, go));
    }

    @Override
    public void beforeEnter(BeforeEnterEvent event) {
        QueryParameters parameters = event.getLocation().getQueryParameters();
        selectedId = parameters.getSingleParameter("id").orElse("");
        searches.forEach((source, field) -> field.setValue(
                parameters.getSingleParameter(source.search().parameter()).orElse("")));
        errors.reportIn(detail, () -> {
            searches.keySet().stream()
                    .filter(source -> !searches.get(source).getValue().isBlank())
                    .findFirst()
                    .ifPresent(source ->
                            detail.add(source.subjectsPanel(searches.get(source).getValue())));
        });
        refresh();
    }

    private void refresh() {
        list.removeAll();
        List<Row<?>> all = searches.keySet().stream()
                .<Row<?>>flatMap(Row::list)
                .sorted(Comparator.comparing(Row::erasure, WAITING_THEN_NEWEST))
                .toList();
        all.stream()
                .filter(row -> row.erasure().id().equals(selectedId))
                .findFirst()
                .or(() -> searches.keySet().stream()
                        .flatMap(source -> Row.find(source, selectedId))
                        .findFirst())
                .ifPresent(this::showDecision);
        if (all.isEmpty()) {
            list.add(Widgets.emptyState(t("erasures.none")));
            return;
        }
        DataTable rows = new DataTable(
                t("erasures.all"),
                List.of(
                        t(searches.lastEntry().getKey().search().column()),
                        t("erasure.requested"),
                        t("erasure.ground"),
                        t("erasure.state"),
                        t("erasure.open")));
        for (Row<?> row : all) {
            Progress one = row.erasure();
            rows.addRow(
                    row.subjectLink(),
                    text(formatter.formatTime(one.requestedAt(), getLocale())),
                    text(t("erasure.ground." + one.legalBasis())),
                    text(formatter.state(one, getLocale())),
                    ErasureLinks.link(t("erasure.look"), "id", one.id()));
        }
        list.add(rows);
    }

    private void showDecision(Row<?> row) {
        boolean same = detail.getChildren()
                .anyMatch(shown -> shown instanceof ErasureDecisionPanel panel && panel.isUpToDate(row.erasure()));
        if (!same) {
            detail.removeAll();
            detail.add(row.decisionPanel());
        }
    }
}
