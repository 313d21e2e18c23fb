package org.chancery.console.cases;

import com.vaadin.flow.component.html.H2;
import com.vaadin.flow.component.html.ListItem;
import com.vaadin.flow.component.html.Section;
import com.vaadin.flow.component.html.UnorderedList;
import java.util.List;
import org.chancery.console.account.CurrentUser;
import org.chancery.console.print.DocumentPrinter;
import org.chancery.console.print.DocumentWording;
import org.chancery.console.print.PrintoutFactory;
import org.chancery.console.shell.Widgets;
import org.chancery.engine.api.cases.CaseService;
import org.chancery.engine.api.node.Engine;
import org.chancery.engine.api.printing.PrintService;
import org.chancery.printing.PrintValue;

/** Lists the letters of the user's own case, newest first. */
class LetterPanel extends Section {

    private final transient Engine engine;
    private final transient PrintoutFactory printouts;

    LetterPanel(Engine engine, PrintoutFactory printouts) {
        this.engine = engine;
        this.printouts = printouts;
        addClassName("case-letters");
    }

    void show(CaseService.View view, boolean current) {
        String number = view.summary().number();
        List<PrintService.Letter> letters =
                current ? engine.service(PrintService.class).listLetters(CurrentUser.actor(), number) : List.of();
        UnorderedList list = new UnorderedList();
        for (PrintService.Letter letter : letters.reversed()) {
            String title = DocumentWording.in(
                    getLocale(),
                    printouts.wording(view.definitionId()).title(letter.kind().type()));
            list.add(new ListItem(
                    DocumentPrinter.link(
                            LetterController.PATH + number + "/" + letter.number(),
                            getTranslation("letter.download", title)),
                    Widgets.span("muted", DocumentWording.in(getLocale(), PrintValue.of(letter.date())))));
        }
        removeAll();
        add(new H2(getTranslation("letter.list")), list);
        setVisible(!letters.isEmpty());
    }
}
