package org.chancery.console.shell;

import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.NativeButton;

/** Asks for confirmation before an irreversible action. The cancel button has the initial focus. */
public class Question extends Notice {

    private static final long serialVersionUID = 1;

    public Question(String title, String text, NativeButton yes, NativeButton back) {
        super(Kind.NOTE, title, text);
        yes.addClassNames("action", "primary");
        back.addClassNames("action", "plain");
        Div answers = new Div(yes, back);
        answers.addClassName("links");
        add(answers);
        addAttachListener(attached -> back.focus());
    }
}
