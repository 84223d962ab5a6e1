"""Makes logs with the variety of a public site: thousands of paths, clients and missing files, and a few secrets."""

import itertools
import json
import random
import string
import time
import urllib.parse

AGENTS = [
    "Mozilla/5.0 (Windows NT 10.0; Win64; x64) AppleWebKit/537.36 (KHTML, like Gecko) Chrome/{}.0.0.0 Safari/537.36",
    "Mozilla/5.0 (X11; Linux x86_64; rv:109.0) Gecko/20100101 Firefox/{}.0",
    "Mozilla/5.0 (compatible; Crawler/{}.1; +https://crawler.example/about)",
    "curl/7.{}.0",
]


class Site:
    """The lines of one site; each method takes the seconds since 1970."""

    def __init__(self) -> None:
        self.chance = random.Random(1)
        self.words = [self.letters(string.ascii_lowercase, self.chance.randint(3, 11)) for _ in range(20_000)]
        # A few words are frequent, and most are rare.
        self.weights = list(itertools.accumulate(1 / rank for rank in range(1, len(self.words) + 1)))

    def letters(self, alphabet: str, count: int) -> str:
        return "".join(self.chance.choices(alphabet, k=count))

    def word(self) -> str:
        return self.chance.choices(self.words, cum_weights=self.weights)[0]

    def client(self) -> str:
        return f"198.18.{self.chance.randrange(256)}.{self.chance.randrange(256)}"

    def page(self) -> str:
        if self.chance.random() < 0.005:
            return "/reset?token=" + self.letters(string.ascii_letters + string.digits, 24)
        word = self.word()
        query = urllib.parse.quote(f"{word} à {self.word()}")
        order = f"/api/orders/{self.chance.randrange(10**6)}"
        return self.chance.choice(["/", order, f"/tags/{word}", f"/static/{word}.js", f"/search?q={query}", f"/login?next=/{word}"])

    def missing_file(self) -> str:
        folders = "/".join(self.word() for _ in range(self.chance.randint(1, 3)))
        return "/" + folders + self.chance.choice([".php", "/.env", "/.git/config", ".zip"])

    def access(self, now: float) -> str:
        status = self.chance.choices([200, 304, 404, 500], [850, 100, 49, 1])[0]
        path = self.missing_file() if status == 404 else self.page()
        stamp = time.strftime("%d/%b/%Y:%H:%M:%S +0000", time.gmtime(now))
        agent = self.chance.choice(AGENTS).format(self.chance.randrange(60, 130))
        size = self.chance.randrange(50_000)
        return f'{self.client()} - - [{stamp}] "GET {path} HTTP/1.1" {status} {size} "https://shop.example{self.page()}" "{agent}"'

    def error(self, now: float) -> str:
        path, stamp = self.missing_file(), time.strftime("%Y/%m/%d %H:%M:%S", time.gmtime(now))
        return (
            f'{stamp} [error] 29#29: *{self.chance.randrange(10**6)} open() "/srv/www{path}" failed (2: No such file or directory), '
            f'client: {self.client()}, server: shop.example, request: "GET {path} HTTP/1.1", host: "shop.example"'
        )

    def application(self, now: float) -> str:
        entry = {"time": time.strftime("%Y-%m-%dT%H:%M:%SZ", time.gmtime(now)), "level": "info", "msg": "cart saved", "user": self.word()}
        if self.chance.random() < 0.01:
            entry |= {"level": "warn", "msg": f"stock of item {self.chance.randrange(1000)} is low"}
        return json.dumps(entry | {"trace": self.letters("0123456789abcdef", 32)})
