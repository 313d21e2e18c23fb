package org.chancery.distribution;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.HashMap;
import java.util.Map;
import org.apache.pdfbox.Loader;
import org.apache.pdfbox.pdmodel.PDDocument;
import org.apache.pdfbox.text.PDFTextStripper;
import org.chancery.console.ConsoleFixture;
import org.chancery.console.RegistrationCaseFixture;
import org.chancery.engine.api.node.Engine;
import org.chancery.features.registers.IssuedDocumentService;

/** Downloads documents from a demo node, as its users. */
record DocumentDownloads(ConsoleFixture console) {

    HttpResponse<byte[]> get(String user, String path) {
        HttpRequest.Builder request = HttpRequest.newBuilder(URI.create(console.address() + path));
        if (!user.isEmpty()) {
            byte[] credentials = (user + ":" + ConsoleFixture.PASSWORD).getBytes(StandardCharsets.UTF_8);
            request.header("Authorization", "Basic " + Base64.getEncoder().encodeToString(credentials));
        }
        try (HttpClient client = HttpClient.newHttpClient()) {
            return client.sendAsync(
                            request.header("Accept-Language", "en").build(), HttpResponse.BodyHandlers.ofByteArray())
                    .join();
        }
    }

    byte[] download(String user, String path) {
        HttpResponse<byte[]> response = get(user, path);
        assertThat(response.statusCode())
                .as(() -> new String(response.body(), StandardCharsets.UTF_8))
                .isEqualTo(200);
        return response.body();
    }

    /** Returns the API path of the first certificate of a user's case, without its extension. */
    String certificatePath(String user, String number) {
        return "api/certificates/"
                + console.bean(Engine.class)
                        .service(IssuedDocumentService.class)
                        .list(RegistrationCaseFixture.actor(console, user), number)
                        .getFirst()
                        .code();
    }

    /** Registers a company of the founder, and returns the case's number. */
    String registerCompany(String company, String representative) {
        Map<String, Object> form = new HashMap<>(RegistrationCaseFixture.application(company));
        form.put("legalRepName", representative);
        String number = RegistrationCaseFixture.submit(console, form);
        RegistrationCaseFixture.confirmAtCounter(console, number);
        RegistrationCaseFixture.complete(console, "registrar", number, Map.of("registrarDecision", "grant"));
        await().ignoreExceptions()
                .atMost(Duration.ofMinutes(1))
                .until(() -> !certificatePath("founder", number).isEmpty());
        return number;
    }

    /** Returns a PDF's text without white space, because a line may break anywhere in Chinese. */
    static String text(byte[] pdf) throws IOException {
        try (PDDocument document = Loader.loadPDF(pdf)) {
            return new PDFTextStripper().getText(document).replaceAll("[\\s\\u00A0]", "");
        }
    }

    /** Keeps a file for people to look at. */
    static Path save(String name, byte[] content) throws IOException {
        return Files.write(Files.createDirectories(Path.of("target", "screens")).resolve(name), content)
                .toAbsolutePath();
    }
}
