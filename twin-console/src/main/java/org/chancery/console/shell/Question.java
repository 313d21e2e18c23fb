package org.chancery.console.shell;

import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.NativeButton;

/** Asks once more before what cannot be taken back. The keyboard begins on the way out. */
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
