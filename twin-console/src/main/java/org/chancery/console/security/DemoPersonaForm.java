package org.chancery.console.security;

import com.vaadin.flow.component.Component;
import com.vaadin.flow.component.Html;
import com.vaadin.flow.component.UI;
import org.chancery.engine.Actor;
import org.jsoup.nodes.Element;

/** Signs in as a demo user with one click. It posts the public demo password to the ordinary sign-in endpoint. */
public final class DemoPersonaForm extends Html {

    /** A second password field on the page would confuse password managers. */
    private static final String ADD_CREDENTIALS = """
            this.onformdata = ({ formData }) => {
              formData.set('password', $0);
              formData.set('_csrf', document.querySelector('meta[name=_csrf]').content);
            }""";

    /** @param view supplies the translations */
    public DemoPersonaForm(Component view) {
        super(markup(view));
        getElement().executeJs(ADD_CREDENTIALS, DemoAccounts.PASSWORD);
    }

    private static String markup(Component view) {
        boolean english = UI.getCurrent().getLocale().getLanguage().equals("en");
        Element form =
                new Element("form").addClass("personas").attr("method", "post").attr("action", "login");
        for (DemoAccounts.DemoUser user : DemoAccounts.ALL) {
            Element button =
                    form.appendElement("button").attr("name", "username").val(user.username());
            button.appendElement("b")
                    .text(view.getTranslation(
                            user.role() == Actor.Role.CLERK ? "org." + user.organisation() : "role." + user.role()));
            button.appendElement("span")
                    .text((english ? user.en() : user.zh()) + " ")
                    .appendElement("code")
                    .text(user.username());
        }
        return form.outerHtml();
    }
}
