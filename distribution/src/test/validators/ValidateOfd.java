import java.nio.file.Path;
import org.ofdrw.reader.OFDReader;
import org.ofdrw.sign.verify.OFDValidator;
import org.ofdrw.sign.verify.container.SESV4ValidateContainer;

/** Ends with an exception unless ofdrw accepts the seal of this OFD file. */
class ValidateOfd {

    public static void main(String[] arguments) throws Exception {
        try (var validator = new OFDValidator(new OFDReader(Path.of(arguments[0])))) {
            validator.setValidator(new SESV4ValidateContainer()).exeValidate();
        }
    }
}
