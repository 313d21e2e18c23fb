package org.chancery.console.cases;

import com.vaadin.flow.component.html.Anchor;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.H2;
import com.vaadin.flow.component.html.ListItem;
import com.vaadin.flow.component.html.Section;
import com.vaadin.flow.component.html.UnorderedList;
import java.util.List;
import org.chancery.console.account.CurrentUser;
import org.chancery.console.shell.ActionButton;
import org.chancery.console.shell.DateTimeFormats;
import org.chancery.console.shell.ErrorMessages;
import org.chancery.console.shell.ModelTextCache;
import org.chancery.console.shell.Widgets;
import org.chancery.engine.api.EngineException;
import org.chancery.engine.api.cases.ApplicationDraftService;
import org.chancery.engine.api.node.Engine;

/** Lists the user's unsent applications. Hidden if there are none. */
class ApplicationDraftList extends Section {

    private final transient Engine engine;
    private final transient DateTimeFormats time;
    private final transient ErrorMessages errors;

    ApplicationDraftList(Engine engine, DateTimeFormats time, ErrorMessages errors) {
        this.engine = engine;
        this.time = time;
        this.errors = errors;
        addClassName("application-drafts");
        refresh();
    }

    private void refresh() {
        List<ApplicationDraftService.Draft> drafts =
                engine.service(ApplicationDraftService.class).list(CurrentUser.actor());
        setVisible(!drafts.isEmpty());
        UnorderedList list = new UnorderedList();
        drafts.forEach(draft -> list.add(item(draft)));
        removeAll();
        add(new H2(getTranslation("apply.drafts")), list);
    }

    private ListItem item(ApplicationDraftService.Draft draft) {
        String title = engine.models().services().stream()
                .filter(service -> service.key().equals(draft.service()))
                .map(service -> ModelTextCache.localize(service.titles(), getLocale()))
                .findFirst()
                .orElse(draft.service());
        ActionButton delete = new ActionButton(getTranslation("apply.draft.delete"), () -> delete(draft)).plain();
        delete.setAriaLabel(getTranslation("list.member", delete.getText(), title));
        return new ListItem(
                new Div(
                        new Anchor("apply/form/" + draft.service(), getTranslation("apply.draft.continue", title)),
                        Widgets.muted(
                                getTranslation("apply.draft.until", time.longDate(draft.expiresAt(), getLocale())))),
                delete);
    }

    private void delete(ApplicationDraftService.Draft draft) {
        try {
            engine.service(ApplicationDraftService.class).delete(CurrentUser.actor(), draft.service());
            refresh();
        } catch (EngineException error) {
            add(errors.banner(error, getLocale()));
        }
    }
}
