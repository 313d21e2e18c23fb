package org.chancery.console.shell;

import com.vaadin.flow.component.HasElement;
import com.vaadin.flow.component.html.Anchor;
import com.vaadin.flow.component.html.Div;
import com.vaadin.flow.component.html.Header;
import com.vaadin.flow.component.html.Main;
import com.vaadin.flow.component.html.Span;
import com.vaadin.flow.router.RouterLayout;
import com.vaadin.flow.server.auth.AnonymousAllowed;

/** The layout of pages that need no login. */
@AnonymousAllowed
public class PublicLayout extends Div implements RouterLayout {

    private final Main main = new Main();

    public PublicLayout() {
        addClassName("public-layout");
        Header header = new Header(
                brand(getTranslation("product.name"), getTranslation("product.line")), new PreferenceControls());
        header.addClassName("masthead");
        main.setId("main");
        add(header, main);
    }

    static Anchor brand(String name, String tagline) {
        Anchor brand = Widgets.styled(new Anchor("/"), "brand");
        brand.setAriaLabel(name); // only the logo is visible on a phone
        Span logo = Widgets.styled(new Span(), "brand-mark");
        logo.getElement().setAttribute("aria-hidden", "true");
        Span title = Widgets.span("brand-name", name);
        Span about = Widgets.span("brand-line", tagline);
        brand.add(logo, title, about);
        return brand;
    }

    @Override
    public void showRouterLayoutContent(HasElement content) {
        main.getElement().removeAllChildren();
        if (content != null) {
            main.getElement().appendChild(content.getElement());
        }
    }
}
