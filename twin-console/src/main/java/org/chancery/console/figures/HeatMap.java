package org.chancery.console.figures;

import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.Span;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.chancery.console.diagram.Diagram;
import org.chancery.console.diagram.Diagram.Note;
import org.chancery.engine.Statistics.Standing;
import org.chancery.engine.Statistics.Step;

/** A diagram with statistics on its steps, and a legend. */
class HeatMap extends Div {

    private static final long serialVersionUID = 1;

    /** @param texts the model's texts */
    HeatMap(String xml, Map<String, String> texts, Heat heat, List<Step> steps) {
        addClassName("heat-map");
        Div legend = new Div();
        legend.addClassName("legend");
        legend(heat).forEach(note -> legend.add(drawn(note)));
        Diagram diagram = new Diagram();
        add(legend, diagram);
        diagram.show(xml, getTranslation("figures.diagram"), texts, heat.marks(steps, new Amounts(getLocale())));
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

    /** Shows a duration with its status icon and an accessible label. */
    static Span judged(Standing standing, String duration) {
        if (standing == Standing.UNJUDGED) {
            return new Span(duration);
        }
        Span judged = drawn(Heat.of(standing, duration));
        String said = judged.getTranslation("figures.standing." + standing);
        judged.setTitle(said);
        judged.getElement().setAttribute("role", "img").setAttribute("aria-label", duration + ", " + said);
        return judged;
    }

    /** Renders a note as it appears on the diagram. */
    static Span drawn(Note note) {
        Span drawn = new Span(note.text());
        drawn.addClassNames("heat-note", "tone-" + note.tone());
        if (!note.icon().isEmpty()) {
            drawn.getElement().setAttribute("data-icon", note.icon());
        }
        return drawn;
    }
}
