package org.chancery.console.security;

import com.vaadin.flow.component.html.Code;
import com.vaadin.flow.component.html.Image;
import com.vaadin.flow.component.html.Paragraph;
import com.vaadin.flow.server.VaadinServletRequest;
import io.nayuki.qrcodegen.QrCode;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.function.Consumer;
import org.chancery.console.shell.ErrorMessages;
import org.chancery.console.shell.LabelledField;
import org.chancery.console.shell.SimpleForm;
import org.chancery.console.shell.Widgets;
import org.chancery.engine.api.account.UserAccount;

/** Shows a new key for an authenticator app, and asks for a code to prove that the app has it. */
class AuthenticatorSetupForm extends SimpleForm {

    private static final int QUIET_ZONE = 4;

    /** @param onVerified receives the key */
    AuthenticatorSetupForm(
            UserAccount account, SecondFactorService secondFactor, ErrorMessages errors, Consumer<String> onVerified) {
        super(errors);
        String secret = SecondFactorService.newSecret();
        String issuer = URLEncoder.encode(VaadinServletRequest.getCurrent().getServerName(), StandardCharsets.UTF_8);
        String uri = "otpauth://totp/%s:%s?secret=%s&issuer=%1$s"
                .formatted(issuer, URLEncoder.encode(account.username(), StandardCharsets.UTF_8), secret);
        Code key = Widgets.styled(new Code(secret.replaceAll("(.{4})(?!$)", "$1 ")), "secret");
        add(
                new Paragraph(getTranslation("authenticator.scan")),
                Widgets.styled(new Image(qrCodeUrl(uri), getTranslation("authenticator.qr")), "qr-code"),
                new Paragraph(getTranslation("authenticator.key")),
                key);
        LabelledField code = addField("code", LabelledField.code("code", getTranslation("authenticator.code"), ""));
        onSubmit(getTranslation("form.continue"), () -> {
            secondFactor.verify(account.personId(), secret, code.value());
            onVerified.accept(secret);
        });
    }

    private static String qrCodeUrl(String text) {
        QrCode code = QrCode.encodeText(text, QrCode.Ecc.MEDIUM);
        StringBuilder path = new StringBuilder();
        for (int y = 0; y < code.size; y++) {
            for (int x = 0; x < code.size; x++) {
                if (code.getModule(x, y)) {
                    path.append("M%s,%sh1v1h-1z".formatted(x + QUIET_ZONE, y + QUIET_ZONE));
                }
            }
        }
        String svg = "<svg xmlns='http://www.w3.org/2000/svg' viewBox='0 0 %s %1$s'><path d='%s'/></svg>"
                .formatted(code.size + 2 * QUIET_ZONE, path);
        return "data:image/svg+xml;base64," + Base64.getEncoder().encodeToString(svg.getBytes(StandardCharsets.UTF_8));
    }
}
