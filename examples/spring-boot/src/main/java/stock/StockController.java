package stock;

import io.quorate.client.ClientException;
import io.quorate.client.InDoubtException;
import io.quorate.typed.RefusedException;
import io.quorate.typed.TypedClient;
import java.util.concurrent.CompletableFuture;
import org.springframework.http.HttpStatus;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.ExceptionHandler;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/** POST /stock/ITEM?amount=N changes the stock, GET /stock/ITEM reads it; at any member. */
@RestController
class StockController {
    private final TypedClient client;

    StockController(TypedClient client) {
        this.client = client;
    }

    @PostMapping("/stock/{item}")
    CompletableFuture<Long> change(@PathVariable String item, @RequestParam int amount) {
        return client.submit(new Stock.Change(item, amount));
    }

    @GetMapping("/stock/{item}")
    CompletableFuture<Long> count(@PathVariable String item) {
        return client.read(new Stock.Count(item));
    }

    @ExceptionHandler
    ResponseEntity<String> refused(RefusedException e) {
        return ResponseEntity.status(HttpStatus.CONFLICT).body(e.getMessage());
    }

    /** Only a call that is in doubt may have been executed: the others can be repeated. */
    @ExceptionHandler
    ResponseEntity<String> failed(ClientException e) {
        return ResponseEntity.status(e instanceof InDoubtException ? HttpStatus.GATEWAY_TIMEOUT
                : HttpStatus.SERVICE_UNAVAILABLE).body(e.getMessage());
    }
}
