package org.chancery.features.city.console.dashboard;

import com.vaadin.flow.component.HtmlContainer;
import com.vaadin.flow.component.html.NativeButton;
import java.util.function.Supplier;
import org.chancery.console.shell.LabelledField;
import org.chancery.features.city.console.dashboard.CityViewLocation.Param;

/** The search field on the map. Submitting it opens a {@link CitySearchPanel}. */
class CitySearchForm extends HtmlContainer {

    private static final int MAX_LENGTH = 100;

    CitySearchForm(CityFormatter formatter, Supplier<CityViewLocation> location) {
        super("form");
        addClassName("city-search");
        LabelledField field = LabelledField.textInput("city-find", formatter.t("city.search.label"), "")
                .with("type", "search")
                .with("placeholder", formatter.t("city.search.label"))
                .with("maxlength", String.valueOf(MAX_LENGTH));
        field.getComponentAt(0).addClassName("heard-only");
        add(field, new NativeButton(formatter.t("city.search")));
        getElement().setAttribute("role", "search");
        getElement()
                .addEventListener("submit", _ -> {
                    String text = field.value();
                    location.get()
                            .withSelection(Param.FIND, text.substring(0, Math.min(text.length(), MAX_LENGTH)))
                            .navigate();
                })
                .preventDefault();
    }
}
