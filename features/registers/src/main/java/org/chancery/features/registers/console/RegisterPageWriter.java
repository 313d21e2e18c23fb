package org.chancery.features.registers.console;

import static org.chancery.console.page.HtmlElements.anchor;
import static org.chancery.console.page.HtmlElements.emptyState;
import static org.chancery.console.page.HtmlElements.text;

import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.StringJoiner;
import org.chancery.console.page.HtmlPage;
import org.chancery.console.page.HtmlTable;
import org.chancery.engine.api.Actor;
import org.chancery.features.registers.RegisterDeclaration;
import org.chancery.features.registers.RegisterService;
import org.chancery.features.registers.RegisterService.Register;
import org.jsoup.nodes.Element;

/**
 * Writes a page of one register as plain HTML, which both the portal and the console show. Its whole state is in the
 * URL.
 */
abstract class RegisterPageWriter {

    final RegisterContext context;
    final HtmlPage page;
    final Actor reader;
    final Register register;
    final RegisterDeclaration declaration;
    final RegisterFormatter formatter;

    /** @throws EngineException.NotFound if the reader may not see the register */
    RegisterPageWriter(RegisterContext context, HtmlPage page, Actor reader, String name) {
        this.context = context;
        this.page = page;
        this.reader = reader;
        this.register = context.registers().get(reader, name);
        this.declaration = register.declaration();
        this.formatter = context.formatter(register, page.locale());
    }

    /** Lists the registers that the reader may see. */
    static void writeList(RegisterContext context, HtmlPage page, Actor reader) {
        List<Register> registers = context.registers().list(reader);
        HtmlTable table = new HtmlTable(
                page.t("registers.title"),
                List.of(page.t("registers.name"), page.t("registers.custodian"), page.t("registers.readers")));
        for (Register register : registers) {
            RegisterDeclaration declaration = register.declaration();
            table.addRow(List.of(
                    anchor(
                            root(reader) + "/" + declaration.name(),
                            context.formatter(register, page.locale()).title()),
                    text(page.departmentName(declaration.custodian())),
                    text(page.t("registers.readers."
                            + declaration.visibility().name().toLowerCase(Locale.ROOT)))));
        }
        page.heading(page.t("registers.title"))
                .lead(page.t("registers.lead"))
                .add(registers.isEmpty() ? emptyState(page.t("registers.none")) : table.element());
    }

    /** Returns the path of the list of registers, in the portal or in the console. */
    static String root(Actor reader) {
        return reader.equals(RegisterService.ANONYMOUS) ? PublicRegisterController.ROOT : "registers";
    }

    /**
     * Appends a query to a path.
     *
     * @param parameters alternating names and values; empty values are omitted
     */
    static String withQuery(String path, Object... parameters) {
        StringJoiner pairs = new StringJoiner("&", "?", "").setEmptyValue("");
        for (int i = 0; i < parameters.length; i += 2) {
            String value = parameters[i + 1].toString();
            if (!value.isEmpty()) {
                pairs.add(parameters[i] + "="
                        + URLEncoder.encode(value, StandardCharsets.UTF_8).replace("+", "%20"));
            }
        }
        return path + pairs;
    }

    /** @param path empty, or starting with a slash */
    final String url(String path, Object... parameters) {
        return withQuery(root(reader) + "/" + declaration.name() + path, parameters);
    }

    /** Returns a button that leads to the register's public notices, which are easier to read than its entries. */
    final Element noticeLink(String path, String textKey) {
        return anchor(NoticeController.ROOT + "/" + declaration.name() + path, t(textKey))
                .addClass("action")
                .addClass("primary")
                .attr("router-ignore", true);
    }

    final String t(String key, Object... arguments) {
        return page.t(key, arguments);
    }
}
