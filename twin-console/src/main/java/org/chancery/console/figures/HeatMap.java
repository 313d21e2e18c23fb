package org.chancery.console.figures;

import com.vaadin.flow.component.AttachEvent;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.Span;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.chancery.console.diagram.Diagram;
import org.chancery.console.figures.Heat.Note;
import org.chancery.engine.Statistics.Standing;
import org.chancery.engine.Statistics.Step;
import tools.jackson.databind.json.JsonMapper;

/** A diagram with figures on its steps, which {@code heat.js} puts there, and what their colours and signs mean. */
class HeatMap extends Div {

    private static final long serialVersionUID = 1;
    private static final JsonMapper JSON = JsonMapper.builder().build();

    /** @param texts of the model */
    HeatMap(String xml, Map<String, String> texts, Heat heat, List<Step> steps) {
        addClassName("heat-map");
        Div legend = new Div();
        legend.addClassName("legend");
        legend(heat).forEach(note -> legend.add(drawn(note)));
        Diagram diagram = new Diagram();
        add(legend, diagram);
        diagram.show(xml, getTranslation("figures.diagram"), texts, List.of(), List.of(), List.of());
        diagram.getElement()
                .executeJs(
                        "window.chanceryHeat(this, JSON.parse($0))",
                        JSON.writeValueAsString(heat.marks(steps, new Amounts(getLocale()))));
    }

    @Override
    protected void onAttach(AttachEvent attached) {
        attached.getUI().getPage().addJavaScript("context://console/heat.js");
    }

    private Stream<Note> legend(Heat heat) {
        return switch (heat) {
            case DURATION ->
                Stream.of(Standing.OVER, Standing.SOMETIMES_OVER, Standing.WITHIN, Standing.UNJUDGED)
                        .map(standing -> Heat.of(standing, getTranslation("figures.legend." + standing)));
            case FREQUENCY ->
                Stream.of("often-1", "often-2", "often-3")
                        .map(tone -> new Note(tone, "", getTranslation("figures.legend." + tone)));
            case NOW ->
                Stream.of(
                        Heat.tokens(getTranslation("figures.tokens")),
                        Heat.incidents(getTranslation("figures.incidents")));
        };
    }

    /** As it stands on the diagram. */
    static Span drawn(Note note) {
        Span drawn = new Span(note.text());
        drawn.addClassNames("heat-note", "tone-" + note.tone());
        if (!note.icon().isEmpty()) {
            drawn.getElement().setAttribute("data-icon", note.icon());
        }
        return drawn;
    }
}
