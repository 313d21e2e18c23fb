package org.chancery.console.shell;

import com.vaadin.flow.component.Text;
import com.vaadin.flow.component.html.Paragraph;
import com.vaadin.flow.component.html.Span;
import org.chancery.audit.StructuredMessage;

/** Renders a message about a case with display names. Each name's tooltip shows the recorded value. */
public final class StructuredMessageParagraph extends Paragraph {

    public StructuredMessageParagraph(StructuredMessage message, TermNameResolver names) {
        addClassName("sentence");
        for (TermNameResolver.Segment segment : names.resolve(message)) {
            segment.raw()
                    .ifPresentOrElse(
                            raw -> add(withTooltip(segment.display(), raw)), () -> add(new Text(segment.display())));
        }
    }

    private static Span withTooltip(String name, String raw) {
        Span span = new Span(name);
        span.setTitle(raw);
        return span;
    }
}
