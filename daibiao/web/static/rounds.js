/* 代表之家 rounds.js: who is chosen by a vote on several, and who is voted on next, without a network too.
   The office's own rule is records/congress/rules.py and results.py; a test holds both to the same answers. */
(function () {
  "use strict";

  /* ── the rule; votes are pairs of who and how many ── */
  function names(votes) {
    return votes.map(function (one) {
      return one[0];
    });
  }
  function elect(votes, places, deputies, turn) {
    var needed = turn === "tie" ? 1 : Math.floor(deputies / 2) + 1;
    var fit = votes
      .filter(function (one) {
        return one[1] >= needed;
      })
      .sort(function (a, b) {
        return b[1] - a[1];
      });
    if (fit.length <= places) return { elected: names(fit), tied: [] };
    var last = fit[places - 1][1];
    if (fit[places][1] < last) return { elected: names(fit.slice(0, places)), tied: [] };
    return {
      elected: names(
        fit.filter(function (one) {
          return one[1] > last;
        }),
      ),
      tied: names(
        fit.filter(function (one) {
          return one[1] === last;
        }),
      ),
    };
  }
  /* `was`: turn and places of the vote, all places still empty before it, all who could be chosen.
     Nobody is left in `who` when nothing is voted on any more */
  function next(was, votes, deputies) {
    var outcome = elect(votes, was.places, deputies, was.turn),
      empty = was.empty - outcome.elected.length;
    var left = was.standing.filter(function (one) {
      return outcome.elected.indexOf(one) < 0;
    });
    if (outcome.tied.length)
      return {
        elected: outcome.elected,
        turn: "tie",
        places: was.places - outcome.elected.length,
        empty: empty,
        who: outcome.tied,
      };
    return {
      elected: outcome.elected,
      turn: "further",
      places: empty,
      empty: empty,
      who: empty > 0 ? left : [],
    };
  }

  /* ── the ballot on the page: its lines are the candidates ── */
  function all(selector, where) {
    return [].slice.call(where.querySelectorAll(selector));
  }
  function number(text) {
    return /^\d+$/.test(text.trim()) ? Number(text) : 0;
  }
  function make(kind, text, look) {
    var made = document.createElement(kind);
    made.textContent = text;
    if (look) made.className = look;
    return made;
  }
  function nameOf(line) {
    var other = line.querySelector("[name=other]");
    return (other ? other.value : line.querySelector("th").textContent).trim();
  }
  function votesOf(line) {
    return number(line.querySelector("[data-yes]").value);
  }
  function linesOf(form) {
    return all(".ballot tbody tr", form).filter(nameOf);
  }
  function isBallot(form) {
    return Boolean(form.querySelector(".ballot"));
  }
  /* each name needs its votes, and votes need their name */
  function neededBoxes(form) {
    var unnamed = all("[data-other]", form).filter(votesOf);
    return linesOf(form)
      .map(function (line) {
        return line.querySelector("[data-yes]");
      })
      .concat(
        unnamed.map(function (line) {
          return line.querySelector("[name=other]");
        }),
      );
  }

  /* one empty line more for each name that is written in */
  function addOther(form) {
    var others = all("[data-other]", form),
      last = others[others.length - 1],
      more;
    if (!last || !nameOf(last)) return;
    more = last.cloneNode(true);
    all("input", more).forEach(function (box) {
      box.value = "";
    });
    last.parentNode.appendChild(more);
  }
  /* pairs of name and value, as a form sends them; names that come again in their order */
  function fill(form, fields) {
    var seen = {};
    fields.forEach(function (pair) {
      var at = (seen[pair[0]] = (seen[pair[0]] || 0) + 1),
        box = all('[name="' + pair[0] + '"]', form)[at - 1];
      if (!box || box.type === "hidden") return;
      if (box.type === "checkbox") box.checked = true;
      else box.value = pair[1];
      if (pair[0] === "other") addOther(form);
    });
  }
  /* whether these numbers belong to the vote that the form asks for now */
  function fits(form, fields) {
    return ["turn", "places"].every(function (name) {
      var box = form.elements[name],
        said = fields.filter(function (pair) {
          return pair[0] === name;
        })[0];
      return !box || (said && said[1] === box.value);
    });
  }
  function numbers(form) {
    if (!isBallot(form))
      return all(".field input", form)
        .filter(function (box) {
          return box.value.trim();
        })
        .map(function (box) {
          return form.querySelector("label[for=" + box.id + "]").textContent + " " + box.value;
        })
        .join("、");
    return linesOf(form)
      .map(function (line) {
        return nameOf(line) + " " + votesOf(line) + " 票";
      })
      .join("、");
  }
  function titleOf(form) {
    var again = form.querySelector("[data-turn]:not([hidden]) b");
    return form.dataset.keep + (again ? "，" + again.textContent : "");
  }

  /* what was counted stands above, as the office will show it */
  function showCounted(form, elected, isVoid, here) {
    var block = make("div", "", "counted"),
      tally = make("p", "", "tally"),
      list = make("ol", "", "voices");
    var again = form.querySelector("[data-turn]:not([hidden]) b");
    if (again) block.appendChild(make("b", again.textContent));
    [
      ["发出", form.elements.issued.value],
      ["收回", form.elements.returned.value],
      ["废票", form.elements.void.value],
      ["当时在场", here],
    ].forEach(function (one) {
      tally.appendChild(make("span", one[0])).appendChild(make("b", one[1]));
    });
    block.appendChild(tally);
    linesOf(form)
      .sort(function (a, b) {
        return votesOf(b) - votesOf(a);
      })
      .forEach(function (line) {
        var isIn = elected.indexOf(line) >= 0,
          item = make("li", nameOf(line) + " ", isIn ? "is-in" : "");
        item.appendChild(make("b", votesOf(line)));
        item.appendChild(document.createTextNode(" 票 "));
        if (isIn) item.appendChild(make("span", form.dataset.won, "tag is-done"));
        if (!isVoid) list.appendChild(item);
      });
    block.appendChild(isVoid ? make("p", "收回多于发出，投票无效", "state is-late") : list);
    block.appendChild(
      make("p", navigator.onLine ? "已记下" : "已记下，连上网自动送出", "sm muted"),
    );
    form.parentNode.querySelector(".vote-row > div").appendChild(block);
  }
  /* whoever was written in stands by name on the next ballot */
  function clean(line) {
    var name = nameOf(line),
      other = line.querySelector("[name=other]");
    if (other && other.type !== "hidden") {
      other.type = "hidden";
      line.querySelector("th").insertBefore(document.createTextNode(name), other);
      line.querySelector("[data-yes]").setAttribute("aria-label", name + "赞成票");
      line.removeAttribute("data-other");
    }
    all("td input", line).forEach(function (box) {
      box.value = "";
    });
    return line;
  }
  function ask(form, then) {
    var body = form.querySelector(".ballot tbody"),
      beside = form.querySelector("[data-beside]").content;
    form.elements.turn.value = then.turn;
    form.elements.places.value = then.places;
    form.dataset.empty = then.empty;
    then.left.forEach(function (line) {
      beside.appendChild(line);
    });
    then.who
      .slice()
      .reverse()
      .forEach(function (line) {
        body.insertBefore(clean(line), body.firstChild);
      });
    all("[data-other]", form).forEach(function (line, at) {
      line.hidden = then.turn === "tie";
      if (at) line.remove();
    });
    all("[data-turn]", form).forEach(function (words) {
      words.hidden = words.dataset.turn !== then.turn;
    });
    all("[data-left]", form).forEach(function (place) {
      place.textContent = then.places;
    });
    form.querySelector("[data-equal]").textContent = then.who.map(nameOf).join("、");
  }
  /* a vote on several was counted: the form asks for the next one, if there is one */
  function count(form, here) {
    var lines = linesOf(form),
      beside = [].slice.call(form.querySelector("[data-beside]").content.children);
    var isVoid = number(form.elements.returned.value) > number(form.elements.issued.value);
    var was = {
      turn: form.elements.turn.value,
      places: Number(form.elements.places.value),
      empty: Number(form.dataset.empty),
      standing: lines.concat(beside),
    };
    var votes = lines.map(function (line) {
      return [line, votesOf(line)];
    });
    var then = isVoid ? { elected: [] } : next(was, votes, Number(form.dataset.deputies));
    showCounted(form, then.elected, isVoid, here);
    if (!isVoid) {
      then.left = was.standing.filter(function (line) {
        return then.who.indexOf(line) < 0 && then.elected.indexOf(line) < 0;
      });
      then.elected.forEach(function (line) {
        line.remove();
      });
      ask(form, then);
      form.hidden = !then.who.length;
    }
    all(".ballot td input, [name=returned], [name=hands_for_round]", form).forEach(function (box) {
      box.value = "";
    });
    form.elements.void.value = 0;
    form.elements.issued.value = here;
    form.elements.voted_again.checked = false;
  }

  window.daibiao.rounds = {
    next: next,
    isBallot: isBallot,
    neededBoxes: neededBoxes,
    addOther: addOther,
    fill: fill,
    fits: fits,
    numbers: numbers,
    titleOf: titleOf,
    count: count,
  };
})();
