package org.chancery.features.registers.console;

import java.util.Locale;
import org.chancery.console.shell.MessageBundles;
import org.springframework.core.annotation.Order;
import org.springframework.http.HttpStatus;
import org.springframework.http.ProblemDetail;
import org.springframework.web.bind.MissingServletRequestParameterException;
import org.springframework.web.bind.annotation.ExceptionHandler;
import org.springframework.web.bind.annotation.RestControllerAdvice;
import org.springframework.web.method.annotation.MethodArgumentTypeMismatchException;
import org.springframework.web.server.ServerWebInputException;

/** Answers a malformed query parameter with 400. The console's handler assumes an invalid path, and answers 404. */
@Order(0)
@RestControllerAdvice(basePackageClasses = RegisterController.class)
record RegisterApiExceptionHandler(MessageBundles texts) {

    @ExceptionHandler({
        MethodArgumentTypeMismatchException.class,
        MissingServletRequestParameterException.class,
        ServerWebInputException.class
    })
    ProblemDetail handleMalformed(Locale locale) {
        ProblemDetail problem =
                ProblemDetail.forStatusAndDetail(HttpStatus.BAD_REQUEST, texts.getTranslation("api.malformed", locale));
        problem.setProperty("code", "malformed");
        return problem;
    }
}
