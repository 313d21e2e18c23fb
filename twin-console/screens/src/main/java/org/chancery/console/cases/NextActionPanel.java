package org.chancery.console.cases;

import com.vaadin.flow.component.html.Anchor;
import com.vaadin.flow.component.html.H2;
import com.vaadin.flow.component.html.Paragraph;
import com.vaadin.flow.component.html.Section;
import java.util.List;
import java.util.Map;
import org.chancery.console.shell.DateTimeFormats;
import org.chancery.console.shell.MessageBundles;
import org.chancery.console.shell.ModelTextCache;
import org.chancery.console.shell.NextActionFormatter;
import org.chancery.console.shell.Widgets;
import org.chancery.engine.api.cases.NextAction;

/** Says what the user has to do in a case, by when, and what happens otherwise. Hidden if there is nothing. */
public class NextActionPanel extends Section {
    private final transient MessageBundles messages;
    private final transient ModelTextCache texts;
    private final transient DateTimeFormats time;

    public NextActionPanel(MessageBundles messages, ModelTextCache texts, DateTimeFormats time) {
        this.messages = messages;
        this.texts = texts;
        this.time = time;
        addClassNames("case-needed", "next-actions");
    }

    public void show(List<NextAction> actions) {
        removeAll();
        setVisible(!actions.isEmpty());
        add(new H2(getTranslation("nav.asked")));
        for (NextAction action : actions) {
            Map<String, String> pack = texts.get(action.definitionId(), getLocale());
            NextActionFormatter formatter = new NextActionFormatter(messages, time, pack, getLocale());
            String name = formatter.name(action);
            add(
                    action.kind() == NextAction.Kind.TASK
                            ? new Paragraph(Widgets.styled(
                                    new Anchor("inbox?task=" + action.id(), getTranslation("case.todo", name)),
                                    "action",
                                    "primary"))
                            : Widgets.styled(new Paragraph(name), "lead"));
            if (action.due().isPresent()) {
                add(new Paragraph(String.join(" ", formatter.deadline(action))));
            }
            if (action.kind() == NextAction.Kind.PAYMENT || action.kind() == NextAction.Kind.INSTRUCTION) {
                // No clerk has a task meanwhile, so the case takes no messages.
                String contact = pack.getOrDefault("guide.contact", getTranslation("next.contact.text"));
                add(new Paragraph(getTranslation("next.contact", contact)));
            }
        }
    }
}
