package org.chancery.features.registers.console;

import com.vaadin.flow.component.html.H1;
import com.vaadin.flow.router.Route;
import com.vaadin.flow.server.auth.AnonymousAllowed;
import java.util.List;
import org.chancery.console.shell.AbstractConsoleView;
import org.chancery.console.shell.Widgets;
import org.chancery.engine.EngineException;
import org.chancery.features.registers.RegisterDeclaration;
import org.chancery.features.registers.RegisterService.Register;

/** Lists the registers that the user may read. */
@Route(value = "registers", layout = RegisterLayout.class)
@AnonymousAllowed
public class RegistersView extends AbstractConsoleView {

    RegistersView(RegisterContext context) {
        super("registers.title");
        addClassName("registers");
        add(new H1(t("registers.title")), Widgets.lead(t("registers.lead")));
        try {
            show(context, context.registers().list(RegistersConsoleModule.reader()));
        } catch (EngineException error) {
            add(context.errors().banner(error, getLocale()));
        }
    }

    private void show(RegisterContext context, List<Register> registers) {
        if (registers.isEmpty()) {
            add(Widgets.emptyState(t("registers.none")));
            return;
        }
        StaticTable table = new StaticTable(
                t("registers.title"), List.of(t("registers.name"), t("registers.custodian"), t("registers.readers")));
        for (Register register : registers) {
            RegisterDeclaration declaration = register.declaration();
            table.addRow(List.of(
                    StaticTable.anchor(
                            "registers/" + declaration.name(),
                            context.formatter(register, getLocale()).title()),
                    StaticTable.text(Widgets.departmentName(this, declaration.custodian())),
                    StaticTable.text(t(
                            switch (declaration.visibility()) {
                                case OPEN -> "registers.readers.open";
                                case CLOSED -> "registers.readers.closed";
                                case PERSONAL -> "registers.readers.personal";
                            }))));
        }
        add(table.toComponent());
    }
}
