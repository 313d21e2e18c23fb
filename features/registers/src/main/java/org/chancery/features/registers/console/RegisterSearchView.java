package org.chancery.features.registers.console;

import com.vaadin.flow.component.html.Paragraph;
import com.vaadin.flow.router.BeforeEnterEvent;
import com.vaadin.flow.router.Route;
import jakarta.annotation.security.PermitAll;
import org.chancery.console.account.CurrentUser;
import org.chancery.console.shell.ConsoleNavigator;
import org.chancery.console.shell.LabelledField;
import org.chancery.console.shell.SimpleForm;
import org.chancery.console.shell.Widgets;
import org.chancery.features.registers.RegisterDeclaration;

/** Searches a register in the console. Only here can its custodian look up a person in a personal register. */
@Route(AbstractRegisterView.ROUTE)
@PermitAll
public class RegisterSearchView extends AbstractRegisterView {

    RegisterSearchView(RegisterContext context) {
        super(context);
        addClassName("wide");
    }

    @Override
    void show(BeforeEnterEvent event) {
        addPage(page -> new RegisterSearchWriter(
                        context,
                        page,
                        CurrentUser.actor(),
                        register.declaration().name())
                .write());
        if (register.declaration().personal()) {
            add(register.custodian() ? exactKeyForm() : new Paragraph(t("registers.personal.text")));
        }
    }

    /** Opens the entry by its reference, so that the key is in no URL. */
    private SimpleForm exactKeyForm() {
        SimpleForm form = Widgets.styled(new SimpleForm(context.errors()), "register-form");
        String label = formatter.label(register.declaration().key());
        LabelledField key = form.addField(
                        "q", LabelledField.textInput("register-query", label, t("registers.personal.text")))
                .with("maxlength", String.valueOf(RegisterDeclaration.MAX_KEY_LENGTH))
                .with("autocomplete", "off");
        return form.onSubmit(t("registers.search"), () -> {
            String reference = context.registers()
                    .locate(
                            RegistersConsoleModule.reader(),
                            register.declaration().name(),
                            key.value());
            ConsoleNavigator.navigate(url("/entry", "key", reference));
        });
    }
}
