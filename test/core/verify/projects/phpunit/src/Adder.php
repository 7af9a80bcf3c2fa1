<?php

namespace App;

final class Adder
{
    public static function add(int $a, int $b): int
    {
        return $a + $b;
    }
}
